package aeterna.chaos.cluster.docker;

/** The Docker labels that identify the harness's resources across processes. */
public final class Labels {
    /** The testbed's name, on containers, networks and volumes. */
    public static final String TESTBED = "aeterna.chaos";

    /** The provider that made it; k3s where it is missing. */
    public static final String PROVIDER = "aeterna.chaos/provider";

    /** {@code node}, {@code registry}, {@link #USER_CONTAINER}, {@link #RELAY} or {@link #RESIDENT}. */
    public static final String ROLE = "aeterna.chaos/role";

    public static final String NODE = "aeterna.chaos/node";

    /** The topology, as JSON: the file that it was read from may have changed since. */
    public static final String TOPOLOGY = "aeterna.chaos/topology";

    /** A digest of the testbed's request. A testbed with another digest is not reused. */
    public static final String REQUEST = "aeterna.chaos/request";

    /** The request as JSON, with its preferred ports. Later commands inherit from it. */
    public static final String ASKED = "aeterna.chaos/asked";

    /** On nodes that run this project's image, from which they inherit it. */
    public static final String RECIPE = "aeterna.chaos/recipe";

    /** The role of the helper that stays as long as the testbed. */
    public static final String RESIDENT = "netops-resident";

    /** The role of a container client, a load or a check. */
    public static final String USER_CONTAINER = "user-container";

    /** The role of a relay to pods. It outlasts experiments, and Docker removes it when the process that started it ends. */
    public static final String RELAY = "relay";

    /** The testbed's name, on its {@link SharedStorage}. */
    public static final String SHARED_BY = "aeterna.chaos/shared-by";

    private Labels() {}
}
