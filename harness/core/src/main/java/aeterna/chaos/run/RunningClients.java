package aeterna.chaos.run;

import aeterna.chaos.check.LoginOutages;
import aeterna.chaos.check.ServedTime;
import aeterna.chaos.check.data.ReplicaGap;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.RunLedger;
import aeterna.chaos.workload.RunLedger.DataOutcome;
import aeterna.chaos.workload.Surge;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.commons.lang3.compare.ComparableUtils;

/** The clients of one attempt, from their first request until their writes are read back. */
final class RunningClients {
    /** Longer than the limit that a pass over an API's operations has by itself. */
    private static final Duration OPERATIONS = Duration.ofMinutes(5);

    private final Experiment experiment;
    private final RunLedger ledger;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private final AttemptGuard guard;

    private final Surge surge;

    /** The active clients, as of the last evaluation of the history. */
    private volatile List<ServedTime> latest = List.of();

    /** Assigned by the starting thread, so that a workload that starts after the timeout is still stopped. */
    private volatile Workload.Running workload;

    private long started;

    RunningClients(
            Experiment experiment, RunLedger ledger, Timekeeper time, AttemptRecorder notes, AttemptGuard guard) {
        this.experiment = experiment;
        this.ledger = ledger;
        this.time = time;
        this.notes = notes;
        this.guard = guard;

        surge = new Surge(experiment.surging());
    }

    /** A client may need long to learn its requests. That time counts towards the baseline. */
    void start() throws Exception {
        started = time.nanos();
        var name = notes.history().began().setting().scenario();
        var checked = ledger.checking(name, experiment.safetyOnly(), experiment.workload());
        time.within(
                experiment.timeout(),
                () -> workload = Workload.together(checked, surge).start(time, notes));
    }

    void warmUp(PreviousExperiment previous, LoadLevel load) throws Exception {
        new WarmUp(experiment, load, time, notes, guard).await(started, previous);
        workload.parts().forEach(Workload.Running::endBaseline);
        workload.follow(notes::history);
        evaluate();
    }

    private List<ServedTime> evaluate() {
        var now = time.nanos();
        var present = ServedTime.of(notes.endingAt(now)).stream()
                .filter(served -> served.requests().judgedUntil() == now)
                .toList();
        latest = present;
        return present;
    }

    /**
     * Whether every client's moment is at or before {@code by}. New requests only postpone it, so the history is evaluated again only
     * when the last result no longer rules it out. That saves CPU time during an outage.
     */
    private boolean reached(long by, ToLongFunction<ServedTime> moment) {
        Predicate<ServedTime> come = served -> moment.applyAsLong(served) <= by;
        return latest.stream().allMatch(come) && evaluate().stream().allMatch(come);
    }

    /** How long the promises want the clients observed after the fault, and again after its removal. */
    Duration observation() {
        return latest.stream()
                .map(ServedTime::client)
                .flatMap(client -> experiment.promises().stream()
                        .map(promise -> promise.observation(client, experiment.judging())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The longest quiet period that a client needs. */
    Duration quiet() {
        return latest.stream()
                .map(ServedTime::client)
                .map(experiment.judging()::quiet)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** That timeout, or the time that the promises need if it is longer. */
    Duration atLeastObserved(Duration timeout) {
        return ComparableUtils.max(timeout, observation().plus(quiet()));
    }

    /** Whether by a moment the promised time had passed since an event, and all clients had been served for their quiet period. */
    boolean recovered(long event, long by) {
        return by - event >= observation().toNanos()
                && reached(by, served -> served.quietAt(event))
                && LoginOutages.workSince(notes.endingAt(by), event);
    }

    /** Whether every client has been served for its settled window since that time. */
    boolean served(long since) {
        return reached(
                time.nanos(),
                served -> served.since(since) + served.client().settled().toNanos());
    }

    /** Whether all of them get some answers, so that their writes can probably be read back. */
    boolean answered() {
        return evaluate().stream().allMatch(served -> served.requests().answering());
    }

    boolean someAnswered() {
        return evaluate().stream().anyMatch(served -> served.requests().answering());
    }

    /** Stops the clients that run only until the fault is removed. */
    void endSurge() {
        surge.leave(time, notes);
    }

    /** Whether all requests that started before that time have an outcome. */
    boolean decided(long moment) {
        return evaluate().stream().allMatch(served -> served.requests().decided(moment));
    }

    /** Stops the clients and waits for their requests in flight. */
    void stop() throws InterruptedException {
        if (workload == null) {
            return;
        }
        workload.stop();
        var longest = notes.history().externalClients().stream()
                .map(Client::deadline)
                .reduce(AttemptRecorder.LOOK, ComparableUtils::max);
        if (!notes.insist("workload", longest, workload::idle)) {
            notes.trouble(
                    "workload", "requests were still in flight " + Words.of(longest) + " after the clients stopped");
        }
    }

    /**
     * Reads their writes back, once they have stopped.
     *
     * @param answered whether they got responses at the end. Old keys are then read even if the new ones use up the timeout
     */
    void readBack(Duration timeout, boolean answered) throws InterruptedException {
        if (workload == null) {
            return;
        }
        read(workload, timeout);
        if (answered) {
            read(ledger.waitingChecks(), AttemptRecorder.CLEANUP_TIMEOUT);
        }
    }

    /** As {@link Workload.Running#shortenReadBack}. */
    void shortenReadBack() {
        if (workload != null) {
            workload.parts().forEach(Workload.Running::shortenReadBack);
        }
    }

    /** As {@link Workload.Running#failingOperation}. */
    Optional<OperationResult> failingOperation(OperationSample sample) throws InterruptedException {
        Callable<Optional<OperationResult>> look = () -> {
            for (var part : workload.parts()) {
                var failing = part.failingOperation(sample);
                if (failing.isPresent()) {
                    return failing;
                }
            }
            return Optional.empty();
        };
        return notes.attempt("spot check", OPERATIONS, look).flatMap(failing -> failing);
    }

    /** Whether a few reads, which are not recorded, miss a key from before the fault. */
    boolean lackOldKeys() throws InterruptedException {
        var fault = notes.history().injectedAt().orElseThrow();
        return notes.attempt("spot check", AttemptRecorder.LOOK, () -> !ledger.holdsSampleFromBefore(fault, time))
                .orElse(false);
    }

    /** Reads the ledger while a change is in place: a release that cannot find the data would pass once it is rolled back. */
    void readBeforeRollback() throws InterruptedException {
        if (!answered()) {
            notes.trouble("ledger", "not read before the rollback, because a client gets no successful responses");
            return;
        }
        try (var check = ledger.beforeRollback(time, notes)) {
            read(check, experiment.timeout());
        }
    }

    /** Evaluates the user's checks while the clients go on. */
    void checkRelease() throws InterruptedException {
        for (var part : workload.parts()) {
            part.checkRelease();
        }
    }

    /** Lets the clients examine the stack while the fault is in place, because its removal may end a failure. */
    void beforeRemoval() throws InterruptedException {
        for (var part : workload.parts()) {
            notes.tryTo("workload", OPERATIONS, part::beforeRemoval);
        }
    }

    private void read(Workload.Running clients, Duration timeout) throws InterruptedException {
        try (var reader = LedgerReader.start(clients, time, notes, timeout)) {
            if (!reader.await(notes::clientMistaken)) {
                notes.trouble("workload", "the ledger could not be read back within " + Words.of(timeout));
            }
        }
    }

    /** Tells the ledger which of its keys later experiments must still find. */
    void judged(List<Finding> findings) {
        var broken = findings.stream()
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .map(Finding::reason)
                .toList();
        var outcome = DataOutcome.INTACT;
        if (!ReplicaGap.of(notes.history(), client -> true).isEmpty()) {
            outcome = DataOutcome.REPLICAS_DIFFER;
        } else if (experiment.waived().contains("noDataLoss")
                || broken.contains(Reason.DATA_LOST)
                || broken.contains(Reason.OLD_DATA_LOST)
                || broken.contains(Reason.REVERTED)) {
            outcome = DataOutcome.DAMAGED;
        }
        ledger.ended(outcome, lossAllowedSince(experiment.promises(), notes.history()));
    }

    /** Static, because the ledger keeps the result, and must not keep the history with it. */
    private static ToLongFunction<String> lossAllowedSince(List<Promise> promises, History history) {
        var fault = history.injectedAt();
        var endpoints = history.endpoints();
        return client -> promises.stream()
                .filter(promise ->
                        fault.isPresent() && PromiseIds.covers(promise.id(), "lossWindow." + endpoints.apply(client)))
                .flatMap(promise -> promise.limit().stream())
                .mapToLong(window -> fault.getAsLong() - window.toNanos())
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Closes all connections. */
    void close() throws InterruptedException {
        if (workload != null) {
            notes.tryTo("workload", AttemptRecorder.LOOK, workload::close);
        }
    }
}
