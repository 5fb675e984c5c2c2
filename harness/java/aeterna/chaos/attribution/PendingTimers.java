package aeterna.chaos.attribution;

import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The timers that a recovery must still wait for while it passes through its stages. One that has not run out when its stage
 * ends is waited for in the next.
 */
final class PendingTimers {
    private final Floor floor;
    /** How much of them had passed before the outage began. */
    private Duration passed;

    /** Those that have begun, each with what is left of it. */
    private final Deque<Floor.Part> pending = new ArrayDeque<>();

    /**
     * @param floor the timers, which begin with the act
     * @param nanos from the act until the outage began; negative when it began before
     */
    PendingTimers(Floor floor, long nanos) {
        this.floor = floor;
        passed = Duration.ofNanos(Math.max(0, nanos));
    }

    /** Enters the next stages, and names the timers that run in them. */
    String enter(Set<Stage> stages) {
        floor.parts().stream().filter(part -> stages.contains(part.stage())).forEach(pending::add);
        var names = pending.stream().map(Floor.Part::name).distinct().collect(Collectors.joining(", "));
        passed = passed.minus(run(passed));
        return names;
    }

    /**
     * Goes through the stages last entered, and says how much of them was certainly spent waiting for timers.
     *
     * @param timer true when they ended because a timer had run out
     */
    Duration pass(Duration took, boolean timer) {
        var waited = run(took);
        return timer ? took : waited;
    }

    /** Lets them run for that time, one after the other; how much of it they needed. */
    private Duration run(Duration time) {
        var left = time;
        while (!pending.isEmpty()) {
            var first = pending.remove();
            if (first.duration().compareTo(left) > 0) {
                pending.addFirst(new Floor.Part(first.name(), first.duration().minus(left)));
                return time;
            }
            left = left.minus(first.duration());
        }
        return time.minus(left);
    }
}
