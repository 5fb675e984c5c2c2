package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;

/** Waits until a healed stack can have its data checked. How long that takes is not judged. */
record StackReturn(
        Experiment experiment,
        Timekeeper time,
        AttemptRecorder notes,
        CheckWatch steadiness,
        RunningSchedule schedule) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The checkers of reads need some from after the last fault. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    /** Throws an {@link InconclusiveException} if the stack is not back within the experiment's timeout. */
    void await() throws Exception {
        // A custom check may read metrics, which must have been scraped since.
        var settling = notes.history().first(RunEvent.CheckEvaluated.class).isPresent()
                ? experiment.judging().quiet()
                : SETTLING;
        var obstacle = time.until(experiment.timeout(), INTERVAL, () -> obstacleAfter(settling), Optional::isEmpty);
        schedule.verifySteps();
        if (obstacle.isPresent()) {
            throw new InconclusiveException(
                    Reason.UNSTEADY,
                    "the stack did not come back within " + Words.of(experiment.timeout())
                            + " after all faults were removed: " + obstacle.get());
        }
        notes.record(new Entry.Redundant(time.nanos()));
    }

    private Optional<String> obstacleAfter(Duration settling) throws InterruptedException {
        var began = time.nanos();
        var obstacle = unhealthy();
        if (obstacle.isPresent()) {
            return obstacle;
        }
        time.pause(settling);
        time.until(
                AttemptRecorder.LOOK,
                AttemptGuard.INTERVAL,
                () -> unserved(began).isEmpty());
        var unserved = unserved(began);
        return unserved.isPresent() ? unserved : unhealthy();
    }

    private Optional<String> unhealthy() throws InterruptedException {
        var looked = steadiness.look();
        return looked.steady() ? schedule.waits().unreported() : Optional.of(looked.check() + ": " + looked.seen());
    }

    /** A client that has failed says nothing about the stack. */
    private Optional<String> unserved(long since) {
        var history = notes.history();
        if (history.all(Entry.Voided.class).anyMatch(why -> why.reason() == Reason.CLIENT_FAILED)) {
            return Optional.empty();
        }
        return ScheduleWaits.unserved(history, since).map(store -> store + " gets no successful responses");
    }
}
