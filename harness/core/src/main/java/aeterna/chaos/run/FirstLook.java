package aeterna.chaos.run;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Promise;
import aeterna.chaos.time.Clock;
import java.time.Duration;

/**
 * Examines a release before its observation has ended, if a few reads suggest a defect. That only lets a bad release fail sooner: any
 * other is examined at the end as well. Not thread-safe.
 */
final class FirstLook {
    /** An examination retries a failing operation or a missing key for at least this long. */
    private static final Duration RETRIES = Duration.ofSeconds(10);

    private final FaultCourse course;
    private final RunningClients clients;
    private final Clock clock;
    private final long landedAt;
    private final Duration due;
    private boolean pending;

    FirstLook(Experiment experiment, FaultCourse course, RunningClients clients, Clock clock, long landedAt) {
        this.course = course;
        this.clients = clients;
        this.clock = clock;
        this.landedAt = landedAt;
        pending = course.staysHealthy() && experiment.hold().kind() == Hold.Kind.UNTIL_SERVED;
        // A failure that ends within the promised time is no defect, so the retries must outlast that time.
        due = experiment.promises().stream()
                .filter(Promise::limitsOutages)
                .flatMap(promise -> promise.limit().stream())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO)
                .minus(RETRIES);
    }

    void takeIfDue() throws InterruptedException {
        if (!pending || clock.since(landedAt).compareTo(due) < 0 || !clients.served(landedAt)) {
            return;
        }
        pending = false;
        if (!course.abandoned(FaultCourse.TIME_FOR_CAUSE) && clients.suspectDefect()) {
            clients.readBeforeRollback();
            clients.beforeRemoval();
            course.examined();
        }
    }
}
