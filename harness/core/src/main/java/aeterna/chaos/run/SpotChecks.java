package aeterna.chaos.run;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.LedgerEvent.OperationInterrupted;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.Promise;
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
    private record FailedCheck(long began, Optional<OperationResult> operation) {}

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final Recorder recorder;
    private final long landedAt;
    private final boolean wanted;

    /** A failure that ends within this time is no defect. */
    private final Duration limit;

    /** The checks that have failed in a row. */
    private final List<FailedCheck> failed = new ArrayList<>();

    private long next;

    /** A current failure began after this time. */
    private long lastSound;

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
        limit = experiment.promises().stream()
                .filter(Promise::limitsOutages)
                .flatMap(promise -> promise.limit().stream())
                .reduce(RETRIES, ComparableUtils::max);
    }

    void checkIfDue() throws InterruptedException {
        if (wanted && clock.nanos() >= next && clients.served(landedAt)) {
            check();
        }
    }

    /** Whether the observation may end. The final examination would excuse an outage that is under way, however long it has lasted. */
    boolean allowEnd() throws InterruptedException {
        if (wanted && failed.isEmpty() && !examined) {
            check();
        }
        return failed.isEmpty() || examined;
    }

    private void check() throws InterruptedException {
        if (course.abandoned(FaultCourse.TIME_FOR_CAUSE)) {
            return;
        }
        var began = clock.nanos();
        var operation = clients.failingOperation();
        if (operation.isEmpty() && !(first && clients.lackOldKeys())) {
            endFailure();
            lastSound = began;
            examined = false;
            // Two checks fall into any outage that exceeds the limit, so it is not taken for a stray error.
            var interval = clock.since(began).multipliedBy(INTERVAL_PER_EFFORT).toNanos();
            next = began + Math.clamp(interval, SHORTEST_INTERVAL.toNanos(), limit.toNanos() / 2);
            return;
        }
        failed.add(new FailedCheck(began, operation));
        var failing = clock.since(first ? landedAt : failed.getFirst().began());
        if (failed.size() > 1 && failing.plus(RETRIES).compareTo(limit) >= 0) {
            examine();
        }
        next = clock.nanos() + SHORTEST_INTERVAL.toNanos();
    }

    private void examine() throws InterruptedException {
        clients.readBeforeRollback();
        clients.beforeRemoval();
        endFailure();
        lastSound = clock.nanos();
        examined = true;
        course.examined();
    }

    private void endFailure() {
        var operations =
                failed.stream().flatMap(check -> check.operation().stream()).toList();
        if (operations.size() > 1) {
            recorder.record(
                    new OperationInterrupted(clock.nanos(), operations.getLast(), clock.since(lastSound), limit));
        }
        failed.clear();
        first = false;
    }
}
