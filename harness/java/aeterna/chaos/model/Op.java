package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * One request of a client, as the client saw it. Moments are nanoseconds on the run's monotonic clock.
 *
 * @param client which client sent it
 * @param kind what it does to the data
 * @param connection whether it had to connect first
 * @param scheduled when it was due; the moment it belongs to
 * @param sent when the client really began to send it; later than {@code scheduled} by the prober's own lateness
 * @param ended when it was answered or given up
 * @param outcome how it ended
 * @param key what it wrote or read, unique per write of the run
 * @param error what went wrong; empty when it is OK
 * @param instance which instance acknowledged it, such as a pod's name; empty when the answer did not say
 * @param timeline that instance's timeline; 0 when the answer did not say, {@link #SOLE_LEADER} for a store without timelines
 */
@API(status = STABLE)
public record Op(
        String client,
        Kind kind,
        Connection connection,
        long scheduled,
        long sent,
        long ended,
        Outcome outcome,
        String key,
        String error,
        String instance,
        int timeline)
        implements Entry {
    /** The timeline of a store that has none, and in which one instance at a time may acknowledge writes, such as Redis. */
    public static final int SOLE_LEADER = -1;

    public Op {
        // A history that is read from a file would otherwise hold one copy of the name for each request.
        client = client == null ? null : client.intern();
    }

    /** What a request does to the data. */
    public enum Kind {
        READ,
        WRITE
    }

    /** Whether a request opens a new connection or reuses one. The two fail in different ways. */
    public enum Connection {
        NEW,
        REUSED
    }

    /** How a request ended. */
    public enum Outcome {
        /** A correct response within the deadline. For a write, it is the acknowledgement. */
        OK,
        /** Certainly without effect: refused, or answered with an error that guarantees it. */
        FAIL,
        /** The effect is unknown, as for a write that timed out. */
        UNKNOWN,
        /** Never sent, because the client had too many requests in flight or was past the deadline. */
        SHED
    }

    /** True when it was answered well and in time. */
    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /** True for a write that the stack said it keeps. */
    public boolean acknowledged() {
        return kind == Kind.WRITE && ok();
    }

    @Override
    public long at() {
        return ended;
    }
}
