package aeterna.chaos.run;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import java.time.Duration;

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
                experiment.patience(),
                () -> workload = Workload.together(experiment.workload(), surge).start(time, notes));
        if (!guard.until(
                shorter(WARM_UP, experiment.patience()),
                () -> health.firstNotWarmedUp(experiment.warmUp()).isEmpty())) {
            throw new InconclusiveException("the clients never ran: "
                    + health.firstNotWarmedUp(experiment.warmUp()).orElse("they began too late"));
        }
        settle(started);
    }

    /** Waits until they are calm, but not for ever: what an unsettled machine does to a measurement is in its error. */
    private void settle(long started) throws Exception {
        var limit = shorter(CALM, experiment.patience());
        if (!guard.until(
                limit, () -> health.firstUnsettled(started, time.nanos()).isEmpty())) {
            health.firstUnsettled(started, time.nanos())
                    .ifPresent(why ->
                            notes.trouble("prober", "unsettled for " + Words.of(limit) + " before the fault: " + why));
        }
    }

    /** Whether all of them are served, and have been since that moment for long enough to say so. */
    boolean served(long since) {
        return health.served(since, time.nanos());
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
            notes.trouble("workload", "requests were still in flight " + Words.of(longest) + " after the end");
        }
    }

    /** Reads their writes back, once they have stopped. */
    void readBack(Duration patience) throws InterruptedException {
        if (workload == null) {
            return;
        }
        if (!notes.insist("workload", patience, () -> {
            workload.readBack().forEach(notes::record);
            return true;
        })) {
            notes.trouble("workload", "the ledger could not be read back within " + Words.of(patience));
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
