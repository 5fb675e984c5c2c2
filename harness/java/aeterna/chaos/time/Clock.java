package aeterna.chaos.time;

import java.time.Duration;
import java.time.Instant;

/** The current time, for code that does not wait. See {@link Timekeeper}. Thread-safe. */
public interface Clock {
    /** Nanoseconds on a monotonic clock with an arbitrary origin. Use it for durations. */
    long nanos();

    /** The wall-clock time. Use it only to correlate with cluster events. */
    Instant wallTime();

    /** The time elapsed since an earlier result of {@link #nanos()}. */
    default Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }

    /** @deprecated use {@link Timekeeper#system()} */
    @Deprecated
    static Clock system() {
        return Timekeeper.system();
    }
}
