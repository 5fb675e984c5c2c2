package aeterna.chaos.run;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.LoginOutages;
import aeterna.chaos.model.Entry;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Watches the stack after the fault until clients and health checks have been quiet, or until the runner stops waiting. */
record FinalObservation(
        Experiment experiment,
        Timekeeper time,
        AttemptRecorder notes,
        AttemptGuard guard,
        RunningClients clients,
        CheckWatch steadiness,
        BooleanSupplier givesUp) {

    /**
     * Returns the moment at which the observation ended. A failure that shows only in the requests in flight at that moment resumes the
     * observation, so that it gets the same verdict as one that began a second earlier.
     *
     * @param lastEvent when the fault was complete or, later, removed
     */
    long untilQuiet(long lastEvent) throws Exception {
        var redundant = time.nanos();
        guard.until(experiment.linger(), givesUp::getAsBoolean);
        var left = clients.atLeastObserved(experiment.timeoutAfterHealing(notes.servedAgain()))
                .minus(time.since(lastEvent));
        var toConfirm = clients.served(lastEvent) ? clients.quiet() : Duration.ZERO;
        var timeout = time.nanos() + Collections.max(List.of(left, toConfirm)).toNanos();
        var ended = untilQuiet(lastEvent, redundant, timeout);
        for (var extensions = 0; !givesUp.getAsBoolean(); extensions++) {
            var longer = ImplicitChecks.latencyUndecided(notes.endingAt(ended), extensions);
            if (longer.isEmpty()) {
                break;
            }
            guard.until(longer.get(), () -> false);
            ended = untilQuiet(lastEvent, redundant, timeout);
        }
        return ended;
    }

    private long untilQuiet(long lastEvent, long redundant, long timeout) throws Exception {
        while (true) {
            guard.until(
                    Duration.ofNanos(timeout - time.nanos()),
                    () -> givesUp.getAsBoolean() || quiet(lastEvent, redundant, time.nanos()));
            guard.requireTestbedSeen();
            var ended = time.nanos();
            if (givesUp.getAsBoolean()) {
                return ended;
            }
            awaitOutcome(ended);
            if (quiet(lastEvent, redundant, ended) || ended >= timeout) {
                return ended;
            }
        }
    }

    /** After a relapse the health checks must pass for a quiet period too. If they never passed, the runner has stopped waiting. */
    private boolean quiet(long lastEvent, long redundant, long by) {
        var unsteady = steadiness.unsteadyAt();
        return (unsteady < redundant
                        || notes.history().first(Entry.Redundant.class).isEmpty()
                        || by - unsteady > experiment.judging().quiet().toNanos())
                // The logins come first, because the requests cost more to evaluate.
                && LoginOutages.sampled(notes.history())
                && clients.recovered(lastEvent, by);
    }

    /** Waits for the outcome of what was under way at that moment: requests in flight, or a failing health check. */
    private void awaitOutcome(long moment) throws InterruptedException {
        var served = notes.servedAgain();
        // The watch's next check may be a second away.
        var steady = notes.history().first(Entry.Redundant.class).isEmpty()
                || steadiness.look().steady();
        // An outage that lasts longer than this is BROKEN anyway.
        notes.insist(
                "workload",
                Collections.min(
                        List.of(experiment.timeout(), clients.atLeastObserved(AttemptRecorder.CLEANUP_TIMEOUT))),
                () -> (!served || clients.decided(moment)) && (steady || steadiness.steadySince(moment)));
    }
}
