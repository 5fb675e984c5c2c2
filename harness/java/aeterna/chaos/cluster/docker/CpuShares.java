package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Node;

/**
 * What a node gets of the machine's processors when all want them. Elsewhere each node has a machine of its own: here, nodes that are
 * idle otherwise would slow a failover by what they all do at once about a lost node.
 */
public final class CpuShares {
    /** Docker's own, for a node like any other. */
    static final int USUAL = 1024;

    /** Neither the API server nor the clients' way in shall wait for what a failover costs on other nodes. */
    static final int CONTROL_PLANE = 4 * USUAL;

    /** Who waits for a database's failover waits for a dozen programs, one after the other, each of which fills a processor. */
    static final int DATABASE = 8 * USUAL;

    /** The label of nodes for databases, in a topology and in the manifests that prefer them. */
    private static final String WORKLOAD = "workload";

    private CpuShares() {}

    /** As {@code docker run --cpu-shares} takes it. */
    public static int of(Node node) {
        if (node.role() == Node.NodeRole.CONTROL_PLANE) {
            return CONTROL_PLANE;
        }
        return "database".equals(node.labels().get(WORKLOAD)) ? DATABASE : USUAL;
    }
}
