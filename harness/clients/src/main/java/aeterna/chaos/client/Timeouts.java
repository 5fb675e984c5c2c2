package aeterna.chaos.client;

import java.time.Duration;
import org.apache.commons.lang3.compare.ComparableUtils;

/** The timeouts that follow from a client's deadline. */
public final class Timeouts {
    /** For a single request outside of a client's schedule, such as a steady check. */
    public static final Duration QUESTION = Duration.ofSeconds(3);

    /** Connecting takes less than a millisecond; this leaves room for one lost packet. */
    public static final Duration CONNECT = Duration.ofMillis(1500);

    private Timeouts() {}

    /** A steady check must not be stricter than the client that it is for. */
    public static Duration question(Duration deadline) {
        return ComparableUtils.max(QUESTION, deadline);
    }

    /** Ends before the deadline, so that a request that was never sent is known to have had no effect. */
    public static Duration connect(Duration deadline) {
        return ComparableUtils.max(CONNECT, deadline.minus(CONNECT));
    }
}
