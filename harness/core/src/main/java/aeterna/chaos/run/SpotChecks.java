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

    /** An outage can exceed its limit by up to one pause without being seen. */
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    private static final Duration USUAL_PAUSE = Duration.ofSeconds(5);

    /** Only the release gets the checks, so they must stay small beside the load. */
    private static final int PAUSE_PER_EFFORT = 5;

    /** A check comes sooner than usual only if that does not show in the release's CPU time. */
    private static final int SHORT_PAUSE_PER_EFFORT = 25;

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final long landedAt;
    private final boolean wanted;
    private final Duration tolerated;
    private long next;

    /** Until a check has passed, a defect counts from the upgrade. */
    private OptionalLong suspectSince;

    /** The load itself shows keys that go missing later. */
    private boolean oldKeysSeen;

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
            check();
        }
    }

    private void check() throws InterruptedException {
        var began = clock.nanos();
        var since = suspectSince.orElse(began);
        var suspect = !course.abandoned(FaultCourse.TIME_FOR_CAUSE) && clients.suspectDefect(!oldKeysSeen);
        if (suspect && clock.since(since).compareTo(tolerated) < 0) {
            suspectSince = OptionalLong.of(since);
            next = since + tolerated.toNanos();
            return;
        }
        if (suspect) {
            clients.readBeforeRollback();
            clients.beforeRemoval();
            course.examined();
        }
        var effort = suspect ? Duration.ZERO : clock.since(began);
        suspectSince = OptionalLong.empty();
        oldKeysSeen = true;
        var longest = Math.max(USUAL_PAUSE.toNanos(), PAUSE_PER_EFFORT * effort.toNanos());
        next = clock.nanos() + Math.clamp(SHORT_PAUSE_PER_EFFORT * effort.toNanos(), SHORTEST_PAUSE.toNanos(), longest);
    }
}
