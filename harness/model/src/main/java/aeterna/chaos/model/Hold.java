package aeterna.chaos.model;

import java.time.Duration;

/**
 * The duration of a fault.
 *
 * @param kind when the runner removes the fault
 * @param minimum the shortest duration; zero only for one-shot faults
 */
public record Hold(Kind kind, Duration minimum) {
    /** The default minimum duration. It exposes clients to the fault even if they recover at once. */
    private static final Duration LEAST = Duration.ofSeconds(10);

    /** When a fault ends. */
    public enum Kind {
        /** The fault is complete once injected, and has no rollback. */
        ONE_SHOT,
        /** After a fixed time. */
        FIXED,
        /** When the clients have recovered with the fault still in place. */
        UNTIL_SERVED
    }

    /** @throws IllegalArgumentException unless the duration is positive, or zero for a one-shot fault */
    public Hold {
        if (minimum.isNegative() || minimum.isZero() != (kind == Kind.ONE_SHOT)) {
            throw new IllegalArgumentException(
                    "the duration must be positive for a HeldFault, and zero for a one-shot fault");
        }
    }

    /** The duration of a one-shot fault. */
    public static Hold oneShot() {
        return new Hold(Kind.ONE_SHOT, Duration.ZERO);
    }

    /** A fixed, positive duration, whether or not the clients recover. */
    public static Hold holdFor(Duration time) {
        return new Hold(Kind.FIXED, time);
    }

    /** Until the clients have recovered, and at least 10 seconds. */
    public static Hold untilServed() {
        return untilServed(LEAST);
    }

    /** Until the clients have recovered, and at least {@code minimum}, which must be positive. */
    public static Hold untilServed(Duration minimum) {
        return new Hold(Kind.UNTIL_SERVED, minimum);
    }

    /** True if the fault has a fixed duration that is shorter than {@code time}. */
    public boolean endsBefore(Duration time) {
        return kind == Kind.FIXED && minimum.compareTo(time) < 0;
    }

    @Override
    public String toString() {
        return switch (kind) {
            case ONE_SHOT -> "one-shot";
            case FIXED -> "in place for " + Words.of(minimum);
            case UNTIL_SERVED -> "in place until clients recover, at least " + Words.of(minimum);
        };
    }
}
