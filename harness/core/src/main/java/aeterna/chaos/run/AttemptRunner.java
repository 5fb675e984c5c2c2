package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.time.Timekeeper;

/**
 * Runs one attempt at an experiment. Every attempt goes through the same {@linkplain Phase phases}.
 *
 * @param time the clock that the observers also use
 * @param stops end the attempt when one fails, and prevent further ones. Only existing clusters have any
 */
public record AttemptRunner(
        Testbed testbed,
        Timekeeper time,
        Journal journal,
        HistoryFile histories,
        Progress progress,
        StopConditions stops) {
    public AttemptRunner(Testbed testbed, Timekeeper time, Journal journal, HistoryFile histories, Progress progress) {
        this(testbed, time, journal, histories, progress, StopConditions.none());
    }

    public Result run(Experiment experiment, AttemptContext context) {
        return run(experiment, context, false);
    }

    /** A dry run only resolves the targets. */
    public Result run(Experiment experiment, AttemptContext given, boolean dry) {
        var context = given.fitting(experiment);
        var result = execute(
                new Attempt(
                        experiment.lowered(context.load()),
                        testbed,
                        time,
                        journal,
                        histories,
                        context,
                        progress,
                        stops),
                dry);
        // Build tools print a result and its exception, and only the finished history is masked.
        var masked = Runner.resultOf(result.history());
        return new Result(
                result.verdict(),
                masked.because(),
                masked.findings(),
                result.history(),
                result.cause().filter(cause -> !histories.mask().isIn(cause)));
    }

    private Result execute(Attempt run, boolean dry) {
        if (dry) {
            run.unlessVoid(Phase.INJECT, run::preview);
            return run.judge();
        }
        var stopped = stops.because();
        if (stopped.isPresent()) {
            run.unlessVoid(Phase.STEADY, () -> {
                throw new InconclusiveException(
                        Reason.ABORTED, "not started, because the run was stopped: " + stopped.get());
            });
            return run.judge();
        }
        run.unlessVoid(Phase.HEAL_LEFTOVERS, run::healLeftovers);
        run.unlessVoid(Phase.STEADY, run::requireSteady);
        if (run.safetyOnly()) {
            injectWithoutMeasuring(run);
        } else {
            injectAndMeasure(run);
        }
        run.always(Phase.READ_BACK, run::readBack);
        run.always(Phase.EVIDENCE, run::saveEvidence);
        return run.judge();
    }

    private static void injectWithoutMeasuring(Attempt run) {
        run.unlessVoid(Phase.WARM_UP, run::startWorkloads);
        run.unlessVoid(Phase.INJECT, run::playSchedule);
        run.always(Phase.HEAL, run::heal);
        // Also after a client has failed, because its earlier writes can only be read from a recovered stack.
        run.always(Phase.REDUNDANT, run::awaitReturn);
    }

    private static void injectAndMeasure(Attempt run) {
        run.unlessVoid(Phase.FLOOR, run::computeFloor);
        run.unlessVoid(Phase.WARM_UP, run::startWorkloads);
        run.unlessVoid(Phase.INJECT, run::inject);
        run.unlessVoid(Phase.WITNESS, run::requireLanded);
        run.unlessVoid(Phase.HOLD, run::hold);
        run.always(Phase.HEAL, run::heal);
        run.unlessVoid(Phase.REDUNDANT, run::awaitRedundant);
        run.unlessVoid(Phase.LINGER, run::observe);
    }
}
