package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.run.Runner;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Carries the results of a gate's rounds to the tests that report them, one test for each experiment. */
final class RoundOutcomes {
    private final Session session;
    private final Map<String, Optional<Throwable>> outcomes = new HashMap<>();

    private RoundOutcomes(Session session) {
        this.session = session;
    }

    /** @param trial runs the experiment of that name on the deployed version */
    static RoundOutcomes of(Session session, Map<String, Duration> experiments, ThrowingConsumer<String> trial) {
        var results = new RoundOutcomes(session);
        session.runRounds(experiments, (name, version) -> results.record(name, version, failure(name, trial)));
        return results;
    }

    private static Optional<Throwable> failure(String name, ThrowingConsumer<String> trial) {
        try {
            trial.accept(name);
            return Optional.empty();
        } catch (VirtualMachineError fatal) {
            throw fatal;
        } catch (Throwable thrown) {
            return Optional.of(thrown);
        }
    }

    private void record(String name, StackVersion version, Optional<Throwable> failure) {
        if (version == StackVersion.RELEASE) {
            // A later trial may have replaced a VOID, but no other failure.
            outcomes.merge(
                    name,
                    failure,
                    (earlier, later) -> earlier.filter(thrown -> !(thrown instanceof Verdicts.NothingProven))
                            .or(() -> later));
        } else {
            failure.filter(thrown -> !ScenarioRun.Obstacles.isVerdict(thrown))
                    .ifPresent(thrown -> Console.ofSystem()
                            .warn(name + " could not run on the reference: "
                                    + ScenarioRun.Obstacles.reason(thrown).getMessage()));
        }
    }

    /** Throws what the release's trials of an experiment threw. */
    void report(String name) throws Throwable {
        if (!outcomes.containsKey(name)) {
            var earlier = Series.of(session.earlier(name));
            if (earlier.isEmpty()) {
                throw new Verdicts.NothingProven(
                        session.stoppedByUpgrade()
                                ? "not run: the upgrade failed the gate"
                                : "not run: the budget left no time for it",
                        null);
            }
            earlier.forEach(series -> Verdicts.assertHeld(Runner.resultOf(series.decisive())));
        } else if (outcomes.get(name).isPresent()) {
            throw outcomes.get(name).get();
        }
    }
}
