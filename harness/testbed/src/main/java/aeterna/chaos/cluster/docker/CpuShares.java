package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Node;

/**
 * A node's share of the machine's CPUs under contention. On separate machines, the work that other nodes do about a lost node would not
 * delay a failover.
 */
public final class CpuShares {
    /**
     * Seven nodes together weigh less than the default of 100. The load generator, Docker's proxy and netops can be their siblings in the
     * cgroup hierarchy, and must go first without needing root.
     */
    private static final int WORKER = 8;

    /** For the nodes that a failover waits for. A larger ratio starves the API and the connection pooler while a zone is drained. */
    private static final int PREFERRED = 2 * WORKER;

    private static final int SHARES_PER_WEIGHT = 10;

    /** The label of nodes for databases, in a topology and in the manifests that prefer them. */
    private static final String WORKLOAD = "workload";

    private CpuShares() {}

    /** As {@code docker run --cpu-shares} takes it. */
    public static int of(Node node) {
        return SHARES_PER_WEIGHT * weight(node);
    }

    /** As {@code cpu.weight} of cgroup v2. */
    public static int weight(Node node) {
        boolean preferred = node.role() == Node.NodeRole.CONTROL_PLANE
                || "database".equals(node.labels().get(WORKLOAD));
        return preferred ? PREFERRED : WORKER;
    }
}
