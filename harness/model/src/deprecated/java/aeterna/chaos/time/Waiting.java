package aeterna.chaos.time;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * Polls a condition, by the system clock.
 *
 * @param patience the timeout
 * @param interval the pause between two polls
 * @deprecated use {@link Timekeeper#eventually}
 */
@Deprecated
public record Waiting(Duration patience, Duration interval) {
    /** Polls every 100 ms. */
    public static Waiting atMost(Duration patience) {
        return new Waiting(patience, Duration.ofMillis(100));
    }

    /** A copy with another interval. */
    public Waiting every(Duration pause) {
        return new Waiting(patience, pause);
    }

    /** The first value that satisfies the condition; empty after the timeout. A poll that throws an exception is repeated. */
    public <T> Optional<T> until(Callable<T> poll, Predicate<T> condition) {
        return Timekeeper.system().eventually(patience, interval, poll, condition);
    }

    /** True as soon as the condition is true; false after the timeout. */
    public boolean untilTrue(Callable<Boolean> condition) {
        return until(condition, Boolean::booleanValue).isPresent();
    }
}
