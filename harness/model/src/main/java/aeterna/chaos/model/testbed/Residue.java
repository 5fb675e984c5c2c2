package aeterna.chaos.model.testbed;

import java.util.Locale;

/**
 * State that a fault can leave behind, and that a clean testbed does not have.
 *
 * @param where a node's name, or {@link #CLUSTER}
 * @param what a description
 */
public record Residue(Kind kind, String where, String what) implements Comparable<Residue> {
    /** What is left. */
    public enum Kind {
        /** A machine that is off. */
        POWER,
        /** A node or pod in the cgroup freezer, or a stalled volume. */
        FROZEN,
        /** A node whose network link is detached, down or missing. */
        CABLE,
        /** A queueing discipline that delays, drops or limits. */
        QUEUE,
        /** A packet filter's rule, chain or table. */
        FILTER,
        /** A route that discards traffic. */
        ROUTE,
        /** A process stopped by a signal. */
        STOPPED,
        /** A stress process. */
        PROCESS,
        /** A node with a CPU limit. */
        LIMIT,
        /** A file that fills a volume, or a power cut's canary. */
        FILE,
        /** A volume that is replaced or shut down. */
        MOUNT,
        /** A cordoned node. */
        CORDON,
        /** A taint that is not in the topology. */
        TAINT,
        /** A Kubernetes object that carries {@code Mark.LABEL}, such as a network policy. */
        OBJECT
    }

    /** The location of residue that belongs to no node. */
    public static final String CLUSTER = "the cluster";

    @Override
    public int compareTo(Residue other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return where + ": " + kind.name().toLowerCase(Locale.ROOT) + ": " + what;
    }
}
