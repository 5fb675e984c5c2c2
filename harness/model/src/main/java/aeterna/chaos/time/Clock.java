package aeterna.chaos.time;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.time.Instant;
import org.apiguardian.api.API;

/** The current time, for code that does not wait. See {@link Timekeeper}. Thread-safe. */
@API(status = STABLE)
public interface Clock {
    /** Nanoseconds on a monotonic clock with an arbitrary origin. Use it for durations. */
    long nanos();

    /** The wall-clock time. Use it only to correlate with cluster events. */
    Instant wallTime();

    /** The time elapsed since an earlier result of {@link #nanos()}. */
    default Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }
}
