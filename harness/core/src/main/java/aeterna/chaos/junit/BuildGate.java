package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.console.NoWorkflowCommands;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.TrialRequest;
import java.util.Collection;

/** The gate of a run that Maven or an IDE started. Such a run has no exit code, so the gate fails the build by throwing. */
record BuildGate(TrialRequest trials, Collection<String> selected, boolean narrowed) {
    /** Throws {@link GateNotPassed} if the run is gated and does not pass. */
    void check(RunResult run) {
        if (!trials.usesRounds()) {
            return;
        }
        var result = new RunGate(trials.gate().orElseThrow(), Console.ofSystem()).after(run, selected, narrowed);
        if (result.isPresent() && result.get().exitCode() != 0) {
            throw new GateNotPassed(result.get());
        }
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
