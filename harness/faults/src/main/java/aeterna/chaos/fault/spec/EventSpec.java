package aeterna.chaos.fault.spec;

import java.util.Locale;
import java.util.Optional;

/**
 * An event that a step of a schedule waits for. {@link #toString} writes it in the form that a stack file reads.
 *
 * @param group the pods that it concerns; empty for {@link EventType#SERVED}
 */
public record EventSpec(EventType type, Optional<TargetSpec> group) {
    /** The clients get responses again. */
    public static final EventSpec SERVED = new EventSpec(EventType.SERVED, Optional.empty());

    /** What happens. */
    public enum EventType {
        /** Another pod leads than the one that a step last hit as the leader, or than at the start. */
        NEW_LEADER,
        /** A pod runs and is not Ready, as while it replays its log or copies data from a peer. */
        SYNCING,
        /** As many pods are Ready as at the start. */
        REJOINED,
        /** Every store has acknowledged writes that were sent after the latest injection or removal. */
        SERVED;

        /** This event in that group. */
        public EventSpec of(TargetSpec group) {
            return new EventSpec(this, Optional.of(group));
        }

        /** The key in a stack file. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether the stack is still impaired without it, so that further faults would add to earlier ones. */
    public boolean recovery() {
        return type == EventType.REJOINED || type == EventType.SERVED;
    }

    /** The event as reports show it, such as {@code new-leader (db)}. */
    public String inWords() {
        return type + group.map(pods -> " (" + pods.name() + ")").orElse("");
    }

    @Override
    public String toString() {
        return group.map(pods -> "{" + type + ": " + pods.asSide() + "}").orElseGet(type::toString);
    }
}
