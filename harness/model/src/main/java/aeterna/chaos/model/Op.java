package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One request of a client, as the client saw it. Timestamps are nanoseconds on the run's monotonic clock.
 *
 * @param client which client sent it
 * @param kind what it does to the data
 * @param connection whether it had to connect first
 * @param scheduled when it was due; measurements attribute the request to this time
 * @param sent when sending began: {@code scheduled} plus the load generator's lag
 * @param ended when the response arrived or the request timed out
 * @param outcome how it ended
 * @param key what it wrote or read, unique per write of the run
 * @param error what went wrong; empty when it is OK
 * @param instance which instance acknowledged it, such as a pod's name; empty if unknown
 * @param timeline that instance's timeline; 0 if unknown, {@link #SOLE_LEADER} for a store without timelines
 * @param readResult what a read of an acknowledged key returned
 * @param disconnect how the held connection ended, if this failure reports that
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
        int timeline,
        ReadResult readResult,
        @API(status = INTERNAL) Optional<Disconnect> disconnect)
        implements Entry {
    /** The timeline of a store that has none, and in which one instance at a time may acknowledge writes, such as Redis. */
    public static final int SOLE_LEADER = -1;

    @API(status = INTERNAL)
    public Op {
        // A history that is read from a file would otherwise hold one copy of the name for each request.
        client = client == null ? null : client.intern();
    }

    /** A request that reports no disconnect. */
    public Op(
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
            int timeline,
            ReadResult readResult) {
        this(
                client,
                kind,
                connection,
                scheduled,
                sent,
                ended,
                outcome,
                key,
                error,
                instance,
                timeline,
                readResult,
                Optional.empty());
    }

    /** A request that is not a checked read. */
    public Op(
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
            int timeline) {
        this(
                client,
                kind,
                connection,
                scheduled,
                sent,
                ended,
                outcome,
                key,
                error,
                instance,
                timeline,
                ReadResult.UNCHECKED);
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

    /** What a read of an acknowledged key returned. */
    public enum ReadResult {
        /** Any other request, a read that failed, or one whose client does not compare the answer. */
        UNCHECKED,
        /** The key's record. */
        FOUND,
        /** A definite "not found". The outcome is OK, and the judge decides by the key's age whether it is lag. */
        ABSENT,
        /** Another key's record. The outcome is FAIL. */
        WRONG
    }

    /** Whether a correct response arrived within the deadline. */
    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /** The same request as if it had been served, for a checker that finds its failure explained otherwise. */
    @API(status = INTERNAL)
    public Op asServed() {
        return new Op(client, kind, connection, scheduled, sent, ended, Outcome.OK, key, "", instance, timeline);
    }

    /** Whether this is a successful write. */
    public boolean acknowledged() {
        return kind == Kind.WRITE && ok();
    }

    @Override
    public long at() {
        return ended;
    }
}
