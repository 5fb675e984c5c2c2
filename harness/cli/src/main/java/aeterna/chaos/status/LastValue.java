package aeterna.chaos.status;

import java.util.Optional;

/**
 * The latest result of a poll.
 *
 * @param value the last successful result, if any
 * @param trouble why it is stale; empty if it is current
 */
public record LastValue<T>(Optional<T> value, String trouble) {
    public static <T> LastValue<T> now(T value) {
        return new LastValue<>(Optional.of(value), "");
    }

    /** The value, unless it is stale. */
    Optional<T> current() {
        return value.filter(any -> trouble.isEmpty());
    }
}
