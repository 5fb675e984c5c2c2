package aeterna.chaos.attribution;

import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import java.time.Duration;
import java.util.Set;
import org.apache.commons.lang3.ObjectUtils;

/**
 * The timers that a recovery must still wait for while it passes through its stages. One that has not run out when its stage
 * ends is waited for in the next.
 */
final class PendingTimers {
    private final Floor floor;
    /** How much of them had passed before the outage began. */
    private Duration passed;

    private Duration pending = Duration.ZERO;

    /**
     * @param floor the timers, which begin with the injection
     * @param nanos from the injection until the outage began; negative when it began before
     */
    PendingTimers(Floor floor, long nanos) {
        this.floor = floor;
        passed = Duration.ofNanos(Math.max(0, nanos));
    }

    /**
     * Advances through the stages, and returns how much of their time was certainly spent waiting for timers.
     *
     * @param timer true when they ended because a timer had run out
     */
    Duration pass(Set<Stage> stages, Duration took, boolean timer) {
        floor.parts().stream()
                .filter(part -> stages.contains(part.stage()))
                .forEach(part -> pending = pending.plus(part.duration()));
        var before = ObjectUtils.min(passed, pending);
        passed = passed.minus(before);
        pending = pending.minus(before);
        var waited = timer ? took : ObjectUtils.min(pending, took);
        pending = pending.minus(ObjectUtils.min(pending, waited));
        return waited;
    }
}
