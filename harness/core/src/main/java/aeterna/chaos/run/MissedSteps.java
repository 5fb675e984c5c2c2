package aeterna.chaos.run;

import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * What a schedule does about a step that cannot be carried out. A schedule that is timed stops, because its measurement would be of other
 * faults. One with {@code safetyOnly} skips the step, because the other steps still test the data.
 */
final class MissedSteps {
    private static final Duration SKIP_AFTER = Duration.ofSeconds(10);

    private final boolean skip;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private final Set<Integer> skipped = new HashSet<>();
    private boolean stopped;

    MissedSteps(SteppedFault schedule, Timekeeper time, AttemptRecorder notes) {
        this.skip = schedule.safetyOnly();
        this.time = time;
        this.notes = notes;
    }

    /** The time that a step gets to find its target, and a step with a duration to take effect. */
    Duration patience() {
        return skip ? SKIP_AFTER : RunningSchedule.TIMEOUT;
    }

    /** Skips the step, or stops the schedule. The attempt goes on, so that the stack recovers and its writes are read back. */
    void add(int step, Reason reason, String what) {
        if (skip && skipped.add(step)) {
            notes.record(new StepEvent.StepSkipped(time.nanos(), step, "step " + step + " " + what));
        } else if (!skip && !stopped) {
            notes.record(new StepEvent.StepMissed(time.nanos(), step, "step " + step + " " + what, reason));
            stop();
        }
    }

    /** The step took effect, but not at the planned time. That spoils only a measurement. */
    void addMistimed(int step, Reason reason, String what) {
        if (!skip) {
            add(step, reason, what);
        }
    }

    /** The message of a failure that concerns only one step. Any other is thrown again. */
    String tolerated(RuntimeException failed) {
        if (failed instanceof Problem) {
            return failed.getMessage();
        }
        if (!skip) {
            throw failed;
        }
        return AttemptRecorder.said(failed);
    }

    void stop() {
        stopped = true;
    }

    boolean stopped() {
        return stopped;
    }

    boolean skipped(int step) {
        return skipped.contains(step);
    }

    boolean allows(int step) {
        return !stopped && !skipped(step);
    }
}
