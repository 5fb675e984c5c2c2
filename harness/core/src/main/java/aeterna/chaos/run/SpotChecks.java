package aeterna.chaos.run;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.run.SampledOutage.FailedSample;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.compare.ComparableUtils;

/**
 * Samples operations and old keys from time to time while a release is observed, and examines the release if they keep suggesting a
 * defect. A bad release then fails sooner, and an outage of an operation outside the load is seen even if it ends. Not thread-safe.
 */
final class SpotChecks {
    /** An examination retries a failing operation or a missing key for at least this long. */
    private static final Duration RETRIES = Duration.ofSeconds(10);

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

    /** Only the release gets the checks, so they must not show in its CPU time. */
    private static final int INTERVAL_PER_EFFORT = 25;

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final Recorder recorder;
    private final long landedAt;
    private final boolean wanted;

    /** A failure that ends within this time is no defect. */
    private final Duration limit;

    private final SampledOutage outage;

    /** When the last sample of each kind began that passed. */
    private final Map<OperationSample, Long> soundAt = new EnumMap<>(OperationSample.class);

    /** When the checks began that have failed in a row. */
    private final List<Long> failed = new ArrayList<>();

    private long next;
    private long nextRest;

    /** Keeps the samples of a large document from taking over half of the time. */
    private long earliestRest;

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
        nextRest = landedAt;
        earliestRest = landedAt;
        wanted = course.staysHealthy() && experiment.hold().kind() == Hold.Kind.UNTIL_SERVED;
        limit = experiment.outageLimits().reduce(RETRIES, ComparableUtils::max);
        outage = new SampledOutage(
                limit, experiment.judging().window(), experiment.judging().quiet());
    }

    void checkIfDue() throws InterruptedException {
        if (wanted && clock.nanos() >= next && clients.served(landedAt)) {
            check();
        }
    }

    /** Whether the observation may end. The final examination would excuse an outage that is under way, however long it has lasted. */
    boolean allowEnd() throws InterruptedException {
        if (wanted && failed.isEmpty() && !examined && !outage.mayRecur(clock.nanos())) {
            nextRest = earliestRest;
            check();
        }
        return (failed.isEmpty() || examined) && !outage.mayRecur(clock.nanos());
    }

    private void check() throws InterruptedException {
        if (course.abandoned(FaultCourse.TIME_FOR_CAUSE)) {
            return;
        }
        var began = clock.nanos();
        var readsPass = passes(OperationSample.READS) && !(first && clients.lackOldKeys());
        var effort = clock.since(began);
        if (restPasses() && readsPass) {
            endFailure();
            examined = false;
            var interval = outage.mayRecur(clock.nanos()) ? 0 : effort.toNanos() * INTERVAL_PER_EFFORT;
            next = Math.min(nextRest, began + Math.clamp(interval, SHORTEST_INTERVAL.toNanos(), limit.toNanos() / 2));
            return;
        }
        failed.add(began);
        var failing = clock.since(first ? landedAt : failed.getFirst());
        if (failed.size() > 1 && failing.plus(RETRIES).compareTo(limit) >= 0) {
            examine();
        }
        next = clock.nanos() + SHORTEST_INTERVAL.toNanos();
    }

    /** True if its sample is not due. A failed one stays due. */
    private boolean restPasses() throws InterruptedException {
        var began = clock.nanos();
        if (began < nextRest) {
            return true;
        }
        if (!passes(OperationSample.REST)) {
            return false;
        }
        earliestRest = clock.nanos() + clock.since(began).toNanos();
        // Two checks fall into any outage that exceeds the limit.
        nextRest = Math.max(earliestRest, began + limit.toNanos() / 2);
        return true;
    }

    private boolean passes(OperationSample sample) throws InterruptedException {
        var began = clock.nanos();
        var failure = clients.failingOperation(sample);
        // A request that blocks leaves no time for a second check.
        var lasted = sample == OperationSample.REST || clock.since(began).compareTo(limit.dividedBy(2)) > 0;
        failure.ifPresentOrElse(
                result -> outage.add(
                        new FailedSample(result, soundAt.getOrDefault(sample, landedAt), began, clock.nanos(), lasted)),
                () -> soundAt.put(sample, began));
        return failure.isEmpty();
    }

    private void examine() throws InterruptedException {
        clients.readBeforeRollback();
        clients.beforeRemoval();
        endFailure();
        examined = true;
        course.examined();
    }

    private void endFailure() {
        outage.end(clock.nanos()).ifPresent(recorder::record);
        failed.clear();
        first = false;
    }
}
