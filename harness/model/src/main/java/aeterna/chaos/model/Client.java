package aeterna.chaos.model;

import java.time.Duration;
import java.util.Optional;

/**
 * One client of a workload: requests of one kind, over one type of connection, on a fixed schedule.
 *
 * @param name unique in the run, such as {@code api write new}
 * @param kind read or write
 * @param connection whether each request opens a new connection
 * @param spacing the request interval; must be positive
 * @param deadline the request timeout, counted from the scheduled time
 * @param cap the maximum number of requests in flight, at least 1; further requests are shed
 * @param vantage the zone that the client runs in; empty for a client outside all zones. Promises cover only the latter
 * @param process the process that the client runs in; empty for the harness. A stall affects all clients of a process
 * @param latencyLimit a slower response counts as a bad request; at most the deadline, which is the default
 * @param caveat a limit on what its results show, such as {@code proves connections only}; usually empty
 * @param operation what each request does, such as {@code GET /} or {@code INSERT}, without secrets; the name by default
 * @param expiry the time to live of its writes; empty if they do not expire
 * @param origin its endpoint and place
 * @param label its name in messages, such as {@code client api (writes, new connections)}
 * @param reportsDisconnects whether it reports each {@link Disconnect}. If not, their absence proves nothing
 * @param sendsWrites whether its requests change data. Its kind is {@code READ} if they are not read back
 */
public record Client(
        String name,
        Op.Kind kind,
        Op.Connection connection,
        Duration spacing,
        Duration deadline,
        int cap,
        String vantage,
        String process,
        Duration latencyLimit,
        String caveat,
        String operation,
        Optional<Duration> expiry,
        ClientOrigin origin,
        String label,
        boolean reportsDisconnects,
        boolean sendsWrites) {
    private static final Duration SETTLED = Duration.ofSeconds(2);
    /** Shorter delays are ordinary scheduling jitter. */
    private static final Duration JITTER = Duration.ofMillis(50);

    /**
     * @throws IllegalArgumentException when a number is out of its range
     */
    public Client {
        if (spacing.isNegative() || spacing.isZero() || deadline.isNegative() || deadline.isZero() || cap < 1) {
            throw new IllegalArgumentException("the client '" + name
                    + "' needs a positive request interval, a positive deadline and an in-flight limit of at least 1");
        }
        operation = operation.isEmpty() ? name : operation;
        sendsWrites = kind == Op.Kind.WRITE || sendsWrites;
    }

    /** A client that writes only if its kind says so. */
    public Client(
            String name,
            Op.Kind kind,
            Op.Connection connection,
            Duration spacing,
            Duration deadline,
            int cap,
            String vantage,
            String process,
            Duration latencyLimit,
            String caveat,
            String operation,
            Optional<Duration> expiry,
            ClientOrigin origin,
            String label,
            boolean reportsDisconnects) {
        this(
                name,
                kind,
                connection,
                spacing,
                deadline,
                cap,
                vantage,
                process,
                latencyLimit,
                caveat,
                operation,
                expiry,
                origin,
                label,
                reportsDisconnects,
                false);
    }

    /** A client whose origin and label follow from its name. */
    public Client(
            String name,
            Op.Kind kind,
            Op.Connection connection,
            Duration spacing,
            Duration deadline,
            int cap,
            String vantage) {
        this(
                name,
                kind,
                connection,
                spacing,
                deadline,
                cap,
                vantage,
                "",
                deadline,
                "",
                "",
                Optional.empty(),
                ClientOrigin.ofClient(name),
                ClientOrigin.labelOfClient(name),
                false);
    }

    public Client(String name, Op.Kind kind, Op.Connection connection, Duration spacing, Duration deadline, int cap) {
        this(name, kind, connection, spacing, deadline, cap, "");
    }

    /** A client with the usual name and label. */
    public static Client of(
            ClientOrigin origin, Op.Kind kind, Op.Connection connection, Duration spacing, Duration deadline, int cap) {
        return new Client(
                origin.clientName(kind, connection),
                kind,
                connection,
                spacing,
                deadline,
                cap,
                "",
                "",
                deadline,
                "",
                "",
                Optional.empty(),
                origin,
                origin.clientLabel(kind, connection),
                false);
    }

    public Client in(String otherProcess) {
        return copy(otherProcess, expiry);
    }

    public Client expiring(Optional<Duration> after) {
        return copy(process, after);
    }

    private Client copy(String process, Optional<Duration> expiry) {
        return new Client(
                name,
                kind,
                connection,
                spacing,
                deadline,
                cap,
                vantage,
                process,
                latencyLimit,
                caveat,
                operation,
                expiry,
                origin,
                label,
                reportsDisconnects,
                sendsWrites);
    }

    /** Whether the store may have deleted by {@code now} what this client wrote at {@code written}. */
    public boolean expired(long written, long now) {
        return expiry.filter(ttl -> now - written >= ttl.toNanos()).isPresent();
    }

    /** Whether it writes through that endpoint from that place. */
    public boolean writesFrom(ClientOrigin other) {
        return kind == Op.Kind.WRITE && origin.equals(other);
    }

    /** True if promises cover this client. */
    public boolean outside() {
        return vantage.isEmpty();
    }

    /** How long all requests must succeed before the client counts as recovered: the longer of 2 s and four request intervals. */
    public Duration settled() {
        var fourSpacings = spacing.multipliedBy(4);
        return fourSpacings.compareTo(SETTLED) > 0 ? fourSpacings : SETTLED;
    }

    /** True if the request reached the latency limit, or was shed because too many others were waiting. */
    public boolean timedOut(Op op) {
        return op.outcome() == Op.Outcome.SHED || op.ended() - op.scheduled() >= latencyLimit.toNanos();
    }

    /** True if the load generator sent the request so late that it is no evidence about its scheduled time. */
    public boolean late(Op op) {
        return op.sent() - op.scheduled() > Math.max(spacing.toNanos(), JITTER.toNanos());
    }

    @Override
    public String toString() {
        return name;
    }
}
