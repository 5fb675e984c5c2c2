package aeterna.chaos.junit;

import aeterna.chaos.console.Console;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.run.Runner;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.TrialOutcome;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Carries the results of a gate's rounds to the tests that report them, one test for each experiment. */
record RoundOutcomes(Session session, List<TrialOutcome> outcomes) {
    /** Runs the rounds of those registered experiments. */
    static RoundOutcomes of(Session session, Map<String, Duration> experiments) {
        var outcomes = session.runRounds(experiments);
        for (var outcome : outcomes) {
            if (outcome.trial().measured() == StackVersion.REFERENCE) {
                outcome.failure()
                        .filter(thrown -> !ScenarioRun.Obstacles.isVerdict(thrown))
                        .ifPresent(thrown -> Console.ofSystem()
                                .warn(outcome.trial().experiment() + " could not run on the reference: "
                                        + ScenarioRun.Obstacles.reason(thrown).getMessage()));
            }
        }
        return new RoundOutcomes(session, outcomes);
    }

    /** Throws what the release's trials of an experiment threw. A later trial may have replaced a VOID, but no other failure. */
    void report(String name) {
        var own = outcomes.stream()
                .filter(outcome -> outcome.trial().experiment().equals(name)
                        && outcome.trial().measured() == StackVersion.RELEASE)
                .reduce((earlier, later) -> earlier.failure()
                                .filter(thrown -> !(thrown instanceof Verdicts.NothingProven))
                                .isPresent()
                        ? earlier
                        : later);
        var stored = Series.of(session.attempts(name));
        if (own.isPresent()) {
            own.get().rethrow();
        } else if (stored.isEmpty()) {
            var why = session.stoppedByUpgrade()
                    ? "the upgrade failed the gate"
                    : RoundsFile.read(session.folder()).pending().get(name).why();
            throw new Verdicts.NothingProven("not run: " + why, null);
        } else {
            stored.forEach(series -> Verdicts.assertHeld(Runner.resultOf(series.decisive())));
        }
    }
}
