package aeterna.chaos.model;

import java.time.Duration;

/**
 * One of a workload's clients: a stream of requests of one kind, over one sort of connection, on a fixed schedule.
 *
 * @param name unique in the run, such as {@code api write new}
 * @param kind what its requests do
 * @param connection whether each of them connects anew
 * @param spacing the time between two scheduled requests, more than zero
 * @param deadline what a user would put up with: an answer later than this after the scheduled moment is not OK
 * @param cap how many requests may be in flight, at least 1; further ones are shed
 * @param vantage the zone that it works in; empty for one that comes from outside of all, as users do: promises are made to those alone
 * @param process the process that it works in; empty for the run's own. What holds up one client there holds up all of them
 * @param latencyLimit a slower answer counts as a bad request although it succeeded; at most the deadline, which is the default
 * @param caveat what limits the meaning of its results, such as {@code proves connections only}; usually empty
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
        String caveat) {
    private static final Duration SETTLED = Duration.ofSeconds(2);
    /** Less is the ordinary jitter of a busy machine. */
    private static final Duration JITTER = Duration.ofMillis(50);

    /**
     * @throws IllegalArgumentException when a number is out of its range
     */
    public Client {
        if (spacing.isNegative() || spacing.isZero() || deadline.isNegative() || deadline.isZero() || cap < 1) {
            throw new IllegalArgumentException("the client '" + name
                    + "' needs a positive request interval, a positive deadline and an in-flight limit of at least 1");
        }
        // Older histories know of no other clients than those from outside.
        vantage = vantage == null ? "" : vantage;
        process = process == null ? "" : process;
        latencyLimit = latencyLimit == null ? deadline : latencyLimit;
        caveat = caveat == null ? "" : caveat;
    }

    /** One whose latency limit is its deadline. */
    public Client(
            String name,
            Op.Kind kind,
            Op.Connection connection,
            Duration spacing,
            Duration deadline,
            int cap,
            String vantage,
            String process) {
        this(name, kind, connection, spacing, deadline, cap, vantage, process, deadline, "");
    }

    /** One in the run's own process. */
    public Client(
            String name,
            Op.Kind kind,
            Op.Connection connection,
            Duration spacing,
            Duration deadline,
            int cap,
            String vantage) {
        this(name, kind, connection, spacing, deadline, cap, vantage, "");
    }

    /** One from outside of all zones. */
    public Client(String name, Op.Kind kind, Op.Connection connection, Duration spacing, Duration deadline, int cap) {
        this(name, kind, connection, spacing, deadline, cap, "");
    }

    /** The same in another process. */
    public Client in(String otherProcess) {
        return new Client(name, kind, connection, spacing, deadline, cap, vantage, otherProcess, latencyLimit, caveat);
    }

    /** True when promises are made to it. */
    public boolean outside() {
        return vantage.isEmpty();
    }

    /** How long every request must be OK before service counts as back: two seconds, or four spacings when that is longer. */
    public Duration settled() {
        var fourSpacings = spacing.multipliedBy(4);
        return fourSpacings.compareTo(SETTLED) > 0 ? fourSpacings : SETTLED;
    }

    /** True when the prober sent one of its requests so late that it says nothing of the moment it was due. */
    public boolean late(Op op) {
        return op.sent() - op.scheduled() > Math.max(spacing.toNanos(), JITTER.toNanos());
    }

    @Override
    public String toString() {
        return name;
    }
}
