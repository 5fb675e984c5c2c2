package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.console.NoWorkflowCommands;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.session.RunGate;
import aeterna.chaos.session.RunResult;
import aeterna.chaos.session.TrialRequest;
import java.util.Collection;

/** The gate of a run that Maven or an IDE started. Such a run has no exit code, so the gate fails the build by throwing. */
record BuildGate(TrialRequest trials, Collection<String> selected, boolean narrowed) {
    /** Throws {@link GateNotPassed} if the run is gated and does not pass. */
    void check(RunResult run) {
        trials.gate()
                .filter(any -> !trials.dryRun())
                .flatMap(policy -> new RunGate(policy, Console.ofSystem()).after(run, selected, narrowed))
                .filter(result -> result.exitCode() != 0)
                .ifPresent(result -> {
                    throw new GateNotPassed(result);
                });
    }

    /** The gate failed, or lacks evidence. */
    static final class GateNotPassed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        GateNotPassed(GateResult result) {
            super(NoWorkflowCommands.escape("Gate " + result + "\n"
                    + String.join("\n", result.worse().isEmpty() ? result.unproven() : result.worse())));
        }
    }
}
