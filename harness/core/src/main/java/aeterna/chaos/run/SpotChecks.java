package aeterna.chaos.run;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Promise;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Sends a few reads from time to time while a release is observed, and examines the release if they keep suggesting a defect. A bad
 * release then fails sooner, and an outage of an operation outside the load is seen even if it ends. Not thread-safe.
 */
final class SpotChecks {
    /** An examination retries a failing operation or a missing key for at least this long. */
    private static final Duration RETRIES = Duration.ofSeconds(10);

    /** More frequent checks would be a load of their own. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final long landedAt;
    private final boolean wanted;
    private final Duration tolerated;
    private long next;

    /** Until a check has passed, a defect counts from the upgrade. */
    private OptionalLong suspectSince;

    SpotChecks(Experiment experiment, FaultCourse course, RunningClients clients, Clock clock, long landedAt) {
        this.course = course;
        this.clients = clients;
        this.clock = clock;
        this.landedAt = landedAt;
        next = landedAt;
        suspectSince = OptionalLong.of(landedAt);
        wanted = course.staysHealthy() && experiment.hold().kind() == Hold.Kind.UNTIL_SERVED;
        // A failure that ends within the promised time is no defect, so the retries must outlast that time.
        tolerated = experiment.promises().stream()
                .filter(Promise::limitsOutages)
                .flatMap(promise -> promise.limit().stream())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO)
                .minus(RETRIES);
    }

    void checkIfDue() throws InterruptedException {
        if (wanted && clock.nanos() >= next && clients.served(landedAt)) {
            if (!course.abandoned(FaultCourse.TIME_FOR_CAUSE)) {
                check();
            }
            next = clock.nanos() + PAUSE.toNanos();
        }
    }

    private void check() throws InterruptedException {
        var since = suspectSince.orElseGet(clock::nanos);
        suspectSince = clients.suspectDefect() ? OptionalLong.of(since) : OptionalLong.empty();
        if (suspectSince.isPresent() && clock.since(since).compareTo(tolerated) >= 0) {
            clients.readBeforeRollback();
            clients.beforeRemoval();
            course.examined();
            suspectSince = OptionalLong.empty();
        }
    }
}
