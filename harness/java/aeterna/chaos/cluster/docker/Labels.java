package aeterna.chaos.cluster.docker;

/** The labels by which every process of the harness finds what any of them has made in Docker. */
final class Labels {
    /** The testbed's name, on containers, networks and volumes. */
    static final String TESTBED = "aeterna.chaos";

    /** The provider that made it; k3s where it is missing. */
    static final String PROVIDER = "aeterna.chaos/provider";

    /** {@code node}, {@code registry}, {@link #USER_CONTAINER} or {@link #RESIDENT}. */
    static final String ROLE = "aeterna.chaos/role";

    /** The node's name. */
    static final String NODE = "aeterna.chaos/node";

    /** The topology, as JSON: the file that it was read from may have changed since. */
    static final String TOPOLOGY = "aeterna.chaos/topology";

    /** A digest of what the testbed was asked to be: another digest means another testbed. */
    static final String REQUEST = "aeterna.chaos/request";

    /** On nodes that run this project's image, from which they inherit it. */
    static final String RECIPE = "aeterna.chaos/recipe";

    /** The role of the helper that stays as long as the testbed. */
    static final String RESIDENT = "netops-resident";

    /** The role of a container client, a load or a check. */
    static final String USER_CONTAINER = "user-container";

    private Labels() {}
}
