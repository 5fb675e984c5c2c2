package aeterna.chaos.run;

import aeterna.chaos.check.LoginOutages;
import aeterna.chaos.check.Outages;
import aeterna.chaos.check.UsedUpRateLimits;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.ClearMiss;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Judges promises during the attempt: reports a certain miss at once, and says when to stop waiting. */
final class EarlyVerdict {
    /** A recovery is awaited for this many times its limit. */
    private static final int TIMES_THE_LIMIT = 3;

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(5);

    /** Judging a long history takes CPU time that the recovery needs. It may take a fiftieth of the time. */
    private static final int PAUSE_PER_EFFORT = 50;

    /** How long a stack that is certainly late may still become healthy. A cause needs no more of its pods' events and logs. */
    private static final Duration AFTER_MISS = Duration.ofSeconds(15);

    private final Experiment experiment;
    private final Expectation expected;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private final Progress progress;

    /** The promises about outages that are certainly BROKEN, each with the moment from which its time counts. */
    private final Map<Promise, Long> missed = new ConcurrentHashMap<>();

    /** When it became certain that the stack is not healthy in time. */
    private volatile OptionalLong unhealthyAt = OptionalLong.empty();

    /** The violations that the clients found in a release. */
    private volatile List<Finding> violations = List.of();

    private volatile boolean ended;

    /** Only the runner's thread uses these two. */
    private OptionalLong gaveUpOn = OptionalLong.empty();

    private long nextCheck = Long.MIN_VALUE;

    EarlyVerdict(
            Experiment experiment, Expectation expected, Timekeeper time, AttemptRecorder notes, Progress progress) {
        this.experiment = experiment;
        this.expected = expected;
        this.time = time;
        this.notes = notes;
        this.progress = progress;
    }

    /** Starts at the fault. */
    void begin() {
        experiment.promises().stream()
                .filter(ClearMiss::isPossible)
                .forEach(promise -> judgeAfter(limit(promise), promise));
    }

    /** Whether a promise is certainly BROKEN, and the expectation accepts no BROKEN result. */
    boolean failed() {
        return (!violations.isEmpty() || !missed.isEmpty()) && !expected.metBy(Verdict.BROKEN);
    }

    /** Judges what the clients found in a release: lost data, or operations that keep failing. No rollback can undo that result. */
    void judgeRelease() {
        violations = experiment.judge(notes.endingAt(time.nanos())).findings().stream()
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .filter(finding -> finding.lostData() || finding.id().equals(PromiseIds.OPERATIONS))
                .toList();
        violations.forEach(finding -> progress.report("already BROKEN: " + finding.because()));
    }

    /** Whether the release has just served the clients and their data, and only its operations failed. */
    boolean onlyOperationsFailed() {
        return missed.isEmpty() && !violations.isEmpty() && violations.stream().noneMatch(Finding::lostData);
    }

    void end() {
        ended = true;
    }

    private void judgeAfter(Duration wait, Promise promise) {
        time.at(time.nanos() + Math.max(SHORTEST_INTERVAL.toNanos(), wait.toNanos()), () -> judge(promise));
    }

    private synchronized void judge(Promise promise) {
        var now = time.nanos();
        if (ended || notes.history().voided().isPresent()) {
            return;
        }
        var history = notes.endingAt(now);
        if (promise.limitsOutages()) {
            judgeOutages(promise, history, now);
        } else {
            judgeDeadline(promise, history, now);
        }
    }

    private void judgeDeadline(Promise promise, History history, long now) {
        if (ClearMiss.hasBegun(promise, history)) {
            var finding = promise.judge(history);
            if (finding.verdict() == Verdict.HELD && !promise.limitsHealthChecks()) {
                return;
            }
            if (ClearMiss.isCertain(promise, finding, history, now)) {
                unhealthyAt = promise.limitsHealthChecks() ? OptionalLong.of(now) : unhealthyAt;
                // Its remarks name what is missing.
                announce(
                        finding.remarks().stream()
                                .filter(remark -> remark.kind() == Remark.Kind.ESSENTIAL)
                                .map(remark -> "; " + remark.text())
                                .collect(Collectors.joining("", finding.statement(), "")),
                        promise,
                        finding,
                        history);
                return;
            }
        }
        judgeAfter(Collections.max(List.of(LONGEST_INTERVAL, time.since(now).multipliedBy(PAUSE_PER_EFFORT))), promise);
    }

    /** Volumes that only a testbed cannot move may still excuse it, and so may a rate limit. Failed reads may prove to be damaged data. */
    private void announce(String miss, Promise promise, Finding finding, History history) {
        if (history.first(RunEvent.WaitingForVolumes.class).isEmpty()
                && UsedUpRateLimits.excuse(promise, finding, history, promise::judge)
                        .isEmpty()
                && promise.judge(Outages.ifRecordsAreUnreadable(history)).verdict() == Verdict.BROKEN) {
            progress.report("already BROKEN: " + miss);
        }
    }

    private void judgeOutages(Promise promise, History history, long now) {
        var finding = promise.judge(history);
        var measured = finding.measured().orElse(Duration.ZERO);
        // A removal restarts the clock, but the checkers see it only once it is complete.
        var removing = history.last(Entry.PhaseBegan.class).orElseThrow().phase() == Phase.HEAL;
        if (finding.verdict() == Verdict.BROKEN && !removing) {
            if (history.first(RunEvent.RecoveryOverdue.class).isEmpty()) {
                notes.record(new RunEvent.RecoveryOverdue(now));
            }
            if (ClearMiss.isCertain(promise, finding, history, now)) {
                missed.put(promise, now - measured.toNanos());
                announce(finding.statement(), promise, finding, history);
                return;
            }
        }
        var due = Collections.min(List.of(limit(promise).minus(measured), LONGEST_INTERVAL));
        // An outage that the host may explain can last until the timeout, and each further check costs more.
        var overdue = measured.minus(limit(promise)).dividedBy(2);
        judgeAfter(Collections.max(List.of(due, overdue, time.since(now).multipliedBy(PAUSE_PER_EFFORT))), promise);
    }

    /**
     * Whether the runner stops waiting for the recovery from an event. Once true, it stays true for that event.
     *
     * @param event when the fault was complete or, later, removed
     */
    boolean givesUp(long event, BooleanSupplier served) {
        if (!gaveUpOn.equals(OptionalLong.of(event)) && time.nanos() >= nextCheck && waitedEnough(event)) {
            // Each check evaluates the whole history, and the verdict is known already.
            nextCheck = time.nanos() + LONGEST_INTERVAL.toNanos();
            gaveUpOn = served.getAsBoolean() && LoginOutages.workSince(notes.history(), event)
                    ? OptionalLong.empty()
                    : OptionalLong.of(event);
        }
        return gaveUpOn.equals(OptionalLong.of(event));
    }

    /** Whether the runner stops waiting for the health checks. An expectation of BROKEN may have a later ceiling. */
    boolean givesUpOnHealth() {
        return !experiment.hasExplicitWait()
                && !expected.metBy(Verdict.BROKEN)
                && unhealthyAt.stream().anyMatch(at -> time.since(at).compareTo(AFTER_MISS) >= 0);
    }

    private boolean waitedEnough(long event) {
        if (experiment.hasExplicitWait() || missed.isEmpty()) {
            return false;
        }
        var waited = time.since(Math.max(event, Collections.min(missed.values())));
        return experiment.promises().stream().allMatch(promise -> waited.compareTo(awaited(promise)) > 0);
    }

    private Duration awaited(Promise promise) {
        var ceiling = expected.ceiling(promise);
        var accepted = expected.metBy(Verdict.BROKEN);
        if (!promise.limitsOutages()) {
            // If BROKEN is expected, the other promises still decide the exit code.
            return accepted ? ceiling.orElse(limit(promise)).plus(LONGEST_INTERVAL) : Duration.ZERO;
        }
        // An expectation without a ceiling accepts any recovery before the timeout.
        return Collections.max(List.of(
                limit(promise).multipliedBy(TIMES_THE_LIMIT),
                ceiling.orElse(accepted ? experiment.timeout() : Duration.ZERO)));
    }

    private static Duration limit(Promise promise) {
        return promise.limit().orElse(Duration.ZERO);
    }
}
