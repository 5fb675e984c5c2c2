package aeterna.chaos.run;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The clients of one run, from their first request until their writes are read back. */
final class RunningClients {
    /** What clients get to be served at all, on a stack that is steady. */
    private static final Duration WARM_UP = Duration.ofSeconds(90);

    /** What clients that have just begun get to settle in: a harness or a stack that was only just started keeps few processors busy. */
    private static final Duration CALM = Duration.ofSeconds(30);

    private final Experiment experiment;
    private final Timekeeper time;
    private final RunNotes notes;
    private final RunGuard guard;
    private final ClientHealth health;
    private final Surge surge;

    /** Set by the thread that starts it, so that one which starts too late is stopped all the same. */
    private volatile Workload.Running workload;

    RunningClients(Experiment experiment, Timekeeper time, RunNotes notes, RunGuard guard, ClientHealth health) {
        this.experiment = experiment;
        this.time = time;
        this.notes = notes;
        this.guard = guard;
        this.health = health;
        surge = new Surge(experiment.surging());
    }

    /** Returns once every client was served and all are calm. */
    void start() throws Exception {
        var started = time.nanos();
        time.within(
                experiment.timeout(),
                () -> workload = Workload.together(experiment.workload(), surge).start(time, notes));
        if (!guard.until(
                shorter(WARM_UP, experiment.timeout()),
                () -> health.firstNotWarmedUp(experiment.warmUp()).isEmpty())) {
            throw new InconclusiveException(
                    Reason.UNSTEADY,
                    "the clients did not warm up: "
                            + health.firstNotWarmedUp(experiment.warmUp()).orElse("they started too late"));
        }
        demandJudgeable();
        settle(started);
        demandBaseline(started);
    }

    private void demandJudgeable() throws InconclusiveException {
        for (var promise : experiment.promises()) {
            for (var client : health.clients()) {
                var why = promise.unjudgeable(client, experiment.judging(), experiment.timeout());
                if (why.isPresent()) {
                    throw new InconclusiveException(
                            Reason.REFUSED, "'" + promise.label() + "' cannot be judged: " + why.get());
                }
            }
        }
    }

    /** Errors that are there before the fault would be charged to it. */
    private void demandBaseline(long started) throws Exception {
        var baseline = experiment.judging().baseline();
        // Requests that hang count against the budget only at their deadline, which may be longer than the baseline.
        Supplier<Optional<String>> failing = () -> health.firstOverBudget(client -> baseline, started, time.nanos())
                .or(() -> health.firstUnanswered(time.nanos()));
        if (!guard.until(
                baseline.plus(shorter(CALM, experiment.timeout())),
                () -> failing.get().isEmpty())) {
            throw new InconclusiveException(
                    Reason.UNSTEADY,
                    "no baseline of " + Words.of(baseline) + " before the fault: "
                            + failing.get().orElse("the baseline was complete only after the timeout"));
        }
    }

    /** How long the promises want the clients observed after the fault, and again after its removal. */
    Duration observation() {
        return health.clients().stream()
                .flatMap(client -> experiment.promises().stream()
                        .map(promise -> promise.observation(client, experiment.judging())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The longest quiet period that a client needs. */
    Duration quiet() {
        return health.clients().stream()
                .map(experiment.judging()::quiet)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** That timeout, or the time that the promises need if it is longer. */
    Duration atLeastObserved(Duration timeout) {
        var needed = observation().plus(quiet());
        return timeout.compareTo(needed) > 0 ? timeout : needed;
    }

    /** Whether the promised time has passed since an event, and all clients have been within budget for their quiet period. */
    boolean recovered(long event) {
        return time.since(event).compareTo(observation()) >= 0
                && health.firstOverBudget(experiment.judging()::quiet, event, time.nanos())
                        .isEmpty()
                && served(event);
    }

    /** Records it once when a recovery from that moment on has taken longer than promised. */
    Timekeeper.Repeating watchForOverdue(long since) {
        var limit = experiment.promises().stream()
                .flatMap(promise -> promise.servedWithin().stream())
                .min(Comparator.naturalOrder());
        var told = new AtomicBoolean();
        return limit.isEmpty()
                ? () -> {}
                : time.every(limit.get(), Duration.ofSeconds(1), () -> {
                    if (health.longestOverBudget(since).compareTo(limit.get()) > 0 && !told.getAndSet(true)) {
                        notes.record(new RunEvent.RecoveryOverdue(time.nanos()));
                    }
                });
    }

    /** Waits until they are calm, but not for ever: what an unsettled machine does to a measurement is in its error. */
    private void settle(long started) throws Exception {
        var limit = shorter(CALM, experiment.timeout());
        if (!guard.until(
                limit, () -> health.firstUnsettled(started, time.nanos()).isEmpty())) {
            health.firstUnsettled(started, time.nanos())
                    .ifPresent(why -> notes.trouble(
                            "load generator", "not stable for " + Words.of(limit) + " before the fault: " + why));
        }
    }

    /** Whether all of them are served, and have been since that moment for long enough to say so. */
    boolean served(long since) {
        return health.served(since, time.nanos());
    }

    /** Whether all of them get some answers, so that their writes can probably be read back. */
    boolean answered() {
        return health.answered(time.nanos());
    }

    /** Sends those away that were only to stay as long as the fault. */
    void endSurge() {
        surge.leave(time, notes);
    }

    /** Whether what began before that moment has shown how it ended. */
    boolean decided(long moment) {
        return health.decided(moment, time.nanos());
    }

    /** Stops them, and waits for the requests that are under way. */
    void stop() throws InterruptedException {
        if (workload == null) {
            return;
        }
        workload.stop();
        var longest = health.clients().stream()
                .map(Client::deadline)
                .reduce(RunNotes.LOOK, (one, other) -> one.compareTo(other) > 0 ? one : other);
        if (!notes.insist("workload", longest, workload::idle)) {
            notes.trouble(
                    "workload", "requests were still in flight " + Words.of(longest) + " after the clients stopped");
        }
    }

    /** Reads their writes back, once they have stopped. */
    void readBack(Duration patience) throws InterruptedException {
        if (workload == null) {
            return;
        }
        try (var reader = LedgerReader.start(workload, time, notes, patience)) {
            if (!time.until(patience, Duration.ofMillis(20), reader::done)) {
                notes.trouble("workload", "the ledger could not be read back within " + Words.of(patience));
            }
        }
    }

    /** Gives all connections back. */
    void close() throws InterruptedException {
        if (workload != null) {
            notes.attempt("workload", RunNotes.LOOK, () -> {
                workload.close();
                return true;
            });
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
