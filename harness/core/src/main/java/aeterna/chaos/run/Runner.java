package aeterna.chaos.run;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/** Runs experiments on a testbed, one at a time. Every attempt goes through the same {@linkplain Phase phases}. */
@API(status = STABLE)
public final class Runner {
    private final Testbed testbed;
    private final Timekeeper time;
    private final Journal journal;
    private final HistoryFile histories;
    private final BiFunction<Experiment, Trial, AttemptContext> runContext;
    private final Repetition repetition;
    private final Progress progress;
    private final boolean dry;
    /** Applied to every experiment before it runs. */
    private final UnaryOperator<Experiment> change;

    private final StopConditions stops;

    private final ResultListener listener;

    /** Held while an experiment runs, and permanently after {@link #end}. */
    private final Semaphore runLock = new Semaphore(1);

    private final List<History> recorded = new ArrayList<>();

    private volatile Thread worker;

    /**
     * Creates a runner that runs each experiment once.
     *
     * @param time the clock that the observers also use
     */
    @API(status = INTERNAL)
    public Runner(
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            HistoryFile histories,
            AttemptContext runContext,
            Progress progress) {
        this(testbed, time, journal, histories, (experiment, trial) -> runContext, progress, Repetition.NONE);
    }

    /**
     * Creates a runner that repeats each experiment.
     *
     * @param runContext creates a new context for each trial, because observers keep state
     */
    @API(status = INTERNAL)
    public Runner(
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            HistoryFile histories,
            BiFunction<Experiment, Trial, AttemptContext> runContext,
            Progress progress,
            Repetition repetition) {
        this(
                testbed,
                time,
                journal,
                histories,
                runContext,
                progress,
                repetition,
                false,
                UnaryOperator.identity(),
                StopConditions.none(),
                ResultListener.NONE);
    }

    private Runner(
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            HistoryFile histories,
            BiFunction<Experiment, Trial, AttemptContext> runContext,
            Progress progress,
            Repetition repetition,
            boolean dry,
            UnaryOperator<Experiment> change,
            StopConditions stops,
            ResultListener listener) {
        this.listener = listener;
        this.testbed = testbed;
        this.time = time;
        this.journal = journal;
        this.histories = histories;
        this.runContext = runContext;
        this.progress = progress;
        this.repetition = repetition;
        this.dry = dry;
        this.change = change;
        this.stops = stops;
    }

    /** A copy for dry runs. It resolves the targets once and changes nothing. The result is VOID, and its reason lists the targets. */
    public Runner dry() {
        return new Runner(
                testbed,
                time,
                journal,
                histories,
                runContext,
                progress,
                Repetition.NONE,
                true,
                change,
                stops,
                ResultListener.NONE);
    }

    /** A copy that applies a change to every experiment before running it. */
    public Runner changing(UnaryOperator<Experiment> changed) {
        return new Runner(
                testbed, time, journal, histories, runContext, progress, repetition, dry, changed, stops, listener);
    }

    /** A copy that aborts when a stop condition fails, and then starts no further experiment. Used for existing clusters. */
    @API(status = INTERNAL)
    public Runner stoppedBy(StopConditions conditions) {
        return new Runner(
                testbed, time, journal, histories, runContext, progress, repetition, dry, change, conditions, listener);
    }

    /** A copy that passes its results on as soon as they are known. */
    @API(status = INTERNAL)
    public Runner reportingTo(ResultListener other) {
        return new Runner(
                testbed, time, journal, histories, runContext, progress, repetition, dry, change, stops, other);
    }

    /**
     * Runs an experiment, with all its trials. An error during an attempt makes it VOID and is reported in the result. In every case the
     * fault is removed, the clients are stopped and the history is saved.
     *
     * @return the decisive result: among several trials, an unexpected result takes precedence
     * @throws IllegalArgumentException if the experiment is incomplete
     */
    public Result run(Experiment given) {
        var experiment = change.apply(given.requireComplete());
        runLock.acquireUninterruptibly();
        worker = Thread.currentThread();
        try {
            return runTrials(experiment);
        } finally {
            worker = null;
            runLock.release();
        }
    }

    /** The attempts that this runner has executed. */
    @API(status = INTERNAL)
    public List<History> attempts() {
        return List.copyOf(recorded);
    }

    private Result runTrials(Experiment experiment) {
        var results = new ArrayList<Result>();
        repetition.earlier().forEach(history -> results.add(resultOf(history)));
        var began = time.nanos();
        var done = new ArrayList<History>();
        var next = repetition.next(0, done, Duration.ZERO);
        for (var begun = 1; next.isPresent(); begun++) {
            var attempts = runAttempts(experiment, next.get());
            results.addAll(attempts);
            attempts.forEach(attempt -> done.add(attempt.history()));
            next = isStopped() ? Optional.empty() : repetition.next(begun, done, time.since(began));
        }
        var series = new Series(results.stream().map(Result::history).toList());
        listener.finished(series);
        var decisive = series.decisive();
        return results.stream()
                .filter(result -> result.history().equals(decisive))
                .findFirst()
                .orElseThrow();
    }

    private List<Result> runAttempts(Experiment experiment, Trial first) {
        var attempts = new ArrayList<Result>();
        for (var trial = first; ; trial = trial.again()) {
            var result = runAttempt(experiment, trial);
            attempts.add(result);
            recorded.add(result.history());
            listener.attempted(result.history());
            if (isStopped()
                    || !repetition.repeats(
                            attempts.stream().map(Result::history).toList())) {
                return attempts;
            }
        }
    }

    private boolean isStopped() {
        return Thread.currentThread().isInterrupted() || stops.because().isPresent();
    }

    /** The result of an attempt by an earlier process. Its exception is not stored. */
    @API(status = INTERNAL)
    public static Result resultOf(History history) {
        var judged = history.judged();
        return new Result(
                judged.verdict(), judged.because(), history.all(Finding.class).toList(), history, Optional.empty());
    }

    private Result runAttempt(Experiment experiment, Trial trial) {
        var context = runContext.apply(experiment, trial).fitting(experiment);
        var result = execute(new Attempt(
                experiment.lowered(context.load()), testbed, time, journal, histories, context, progress, stops));
        // Build tools print a result and its exception, and only the finished history is masked.
        var masked = resultOf(result.history());
        return new Result(
                result.verdict(),
                masked.because(),
                masked.findings(),
                result.history(),
                result.cause().filter(cause -> !histories.mask().isIn(cause)));
    }

    /** Judges a finished history by an experiment's promises, without running anything. */
    @API(status = INTERNAL)
    public static Verdict judge(Experiment experiment, History history) {
        return experiment.judge(history).verdict();
    }

    /**
     * Interrupts the current experiment, if any, and prevents further ones. The fault is removed, the history is saved, and the attempt is
     * VOID. Call it from another thread than the one that runs the experiment.
     *
     * @return false if the experiment had not ended within the limit
     */
    @API(status = INTERNAL)
    public boolean end(Duration limit) throws InterruptedException {
        var working = worker;
        if (working != null) {
            working.interrupt();
        }
        return runLock.tryAcquire(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Result execute(Attempt run) {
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
