package aeterna.chaos.time;

import java.time.Duration;

/**
 * Repeats a short task until it is closed.
 *
 * @deprecated use {@link Timekeeper#every}
 */
@Deprecated
@FunctionalInterface
public interface Ticker {
    /** Runs the task after every interval. An exception ends the repetition. */
    Ticking every(Duration interval, Runnable work);

    /** A repeated task. */
    interface Ticking extends AutoCloseable {
        @Override
        void close();
    }

    /** A ticker that uses the system clock and daemon threads. */
    static Ticker system() {
        var time = Timekeeper.system();
        return (interval, work) -> time.every(interval, interval, work)::close;
    }
}
