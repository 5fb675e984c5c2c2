package aeterna.chaos.time;

import java.time.Duration;
import java.time.Instant;

/** Tells the time: the half of a {@link Timekeeper} that those need who neither wait nor repeat. Thread-safe. */
public interface Clock {
    /** Nanoseconds on a monotonic clock with an arbitrary zero: for durations. */
    long nanos();

    /** Wall time: never for durations, only to line up with cluster events. */
    Instant wallTime();

    /** The time since an earlier reading of {@link #nanos()}. */
    default Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }

    /** @deprecated use {@link Timekeeper#system()} */
    @Deprecated
    static Clock system() {
        return Timekeeper.system();
    }
}
