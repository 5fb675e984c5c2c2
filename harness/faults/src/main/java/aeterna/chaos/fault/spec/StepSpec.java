package aeterna.chaos.fault.spec;

import aeterna.chaos.extension.ValueType;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One step of a schedule as data. {@link #toString} writes it in the form that a stack file reads.
 *
 * @param at the time from the start of the schedule to the injection
 * @param duration how long the fault stays in place; empty for a fault that is complete once injected
 * @param sameTarget whether the fault's first target is what the latest earlier step with the same role picked
 * @param after delays the injection
 * @param until delays the removal
 */
public record StepSpec(
        Duration at,
        Optional<Duration> duration,
        boolean sameTarget,
        FaultSpec fault,
        EventWait after,
        EventWait until) {
    /** The type of {@code at}. */
    public static final ValueType<Duration> DURATION_OR_ZERO = ValueType.durationOrZero();

    /** A step that waits for no event. */
    public StepSpec(Duration at, Optional<Duration> duration, boolean sameTarget, FaultSpec fault) {
        this(at, duration, sameTarget, fault, EventWait.NONE, EventWait.NONE);
    }

    /** All events that it waits for. */
    public Stream<EventSpec> events() {
        return Stream.concat(after.events().stream(), until.events().stream());
    }

    /** Whether the first targets of both steps name the same candidates, whatever they pick from them. */
    public boolean hasRoleOf(StepSpec other) {
        return role().isPresent() && role().equals(other.role());
    }

    private Optional<TargetSpec> role() {
        return fault.targets().stream().findFirst().map(target -> target.as(target.role()));
    }

    /** The step as a YAML flow mapping, such as <code>{at: 5s, fault: {kill-pod-abruptly: {leader: db}}}</code>. */
    @Override
    public String toString() {
        return "{at: " + DurationText.written(at) + after.entries("after", "timeout")
                + duration.map(time -> ", duration: " + DurationText.written(time))
                        .orElse("")
                + until.entries("until", "maxDuration") + (sameTarget ? ", sameTarget: true" : "") + ", fault: " + fault
                + "}";
    }
}
