package aeterna.chaos.run;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.LedgerEvent.OperationInterrupted;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.compare.ComparableUtils;

/**
 * Sends a few reads from time to time while a release is observed, and examines the release if they keep suggesting a defect. A bad
 * release then fails sooner, and an outage of an operation outside the load is seen even if it ends. Not thread-safe.
 */
final class SpotChecks {
    /** An examination retries a failing operation or a missing key for at least this long. */
    private static final Duration RETRIES = Duration.ofSeconds(10);

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

    /** Only the release gets the checks, so they must not show in its CPU time. */
    private static final int INTERVAL_PER_EFFORT = 25;

    /** @param operation empty if only old keys were missing */
    private record FailedCheck(long began, Duration took, Optional<OperationResult> operation) {}

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final Recorder recorder;
    private final long landedAt;
    private final boolean wanted;

    /** A failure that ends within this time is no defect. */
    private final Duration limit;

    private final Duration quiet;

    /** The checks that have failed in a row. */
    private final List<FailedCheck> failed = new ArrayList<>();

    private long next;

    /** The first interruption began after this time. */
    private long lastSound;

    /** As under the load, an operation that fails again has not recovered, so all interruptions are one outage. */
    private boolean interrupted;

    /** Until then, a further interruption is awaited. */
    private long quietAt;

    /** Until then, a defect counts from the upgrade, and old keys are read. The load itself shows keys that go missing later. */
    private boolean first = true;

    /** Whether the release was examined, and no check has passed since. */
    private boolean examined;

    SpotChecks(
            Experiment experiment,
            FaultCourse course,
            RunningClients clients,
            Clock clock,
            Recorder recorder,
            long landedAt) {
        this.course = course;
        this.clients = clients;
        this.clock = clock;
        this.recorder = recorder;
        this.landedAt = landedAt;
        next = landedAt;
        lastSound = landedAt;
        wanted = course.staysHealthy() && experiment.hold().kind() == Hold.Kind.UNTIL_SERVED;
        limit = experiment.outageLimits().reduce(RETRIES, ComparableUtils::max);
        quiet = experiment.judging().quiet();
        quietAt = landedAt;
    }

    void checkIfDue() throws InterruptedException {
        if (wanted && clock.nanos() >= next && clients.served(landedAt)) {
            check();
        }
    }

    /** Whether the observation may end. The final examination would excuse an outage that is under way, however long it has lasted. */
    boolean allowEnd() throws InterruptedException {
        if (wanted && failed.isEmpty() && !examined && clock.nanos() >= quietAt) {
            check();
        }
        return (failed.isEmpty() || examined) && clock.nanos() >= quietAt;
    }

    private void check() throws InterruptedException {
        if (course.abandoned(FaultCourse.TIME_FOR_CAUSE)) {
            return;
        }
        var began = clock.nanos();
        var operation = clients.failingOperation();
        if (operation.isEmpty() && !(first && clients.lackOldKeys())) {
            endFailure(began);
            examined = false;
            // Two checks fall into any outage that exceeds the limit, so it is not taken for a stray error.
            var interval = clock.since(began).multipliedBy(INTERVAL_PER_EFFORT).toNanos();
            next = began + Math.clamp(interval, SHORTEST_INTERVAL.toNanos(), limit.toNanos() / 2);
            return;
        }
        failed.add(new FailedCheck(began, clock.since(began), operation));
        var failing = clock.since(first ? landedAt : failed.getFirst().began());
        if (failed.size() > 1 && failing.plus(RETRIES).compareTo(limit) >= 0) {
            examine();
        }
        next = clock.nanos() + SHORTEST_INTERVAL.toNanos();
    }

    private void examine() throws InterruptedException {
        clients.readBeforeRollback();
        clients.beforeRemoval();
        endFailure(clock.nanos());
        examined = true;
        course.examined();
    }

    private void endFailure(long soundAt) {
        var checks =
                failed.stream().filter(check -> check.operation().isPresent()).toList();
        // A request that blocks leaves no time for a second check.
        if (checks.size() > 1 || checks.stream().anyMatch(check -> check.took().compareTo(limit.dividedBy(2)) > 0)) {
            var atMost = clock.since(lastSound);
            recorder.record(new OperationInterrupted(
                    clock.nanos(), checks.getLast().operation().orElseThrow(), atMost, limit));
            interrupted = true;
            // A longer outage is decided, and waiting for the end of a flapping one would only time out.
            quietAt = clock.nanos() + (atMost.compareTo(limit) > 0 ? 0 : quiet.toNanos());
        }
        if (!interrupted) {
            lastSound = soundAt;
        }
        failed.clear();
        first = false;
    }
}
