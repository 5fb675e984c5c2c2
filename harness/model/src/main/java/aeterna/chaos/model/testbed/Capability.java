package aeterna.chaos.model.testbed;

/** A feature of a testbed that a fault can require. If it is missing, the run is VOID and the reason names it. */
public enum Capability {
    /** Nodes can be powered off without a shutdown, and powered on again. */
    MACHINE_POWER("nodes that can be powered off"),
    /** All processes of a node can be suspended and resumed. */
    MACHINE_FREEZE("nodes that can be frozen"),
    /** A node can be disconnected from the network and reconnected. */
    MACHINE_NETWORK("nodes that can be disconnected from the network"),
    /** The processes of a pod can be listed, suspended, resumed and killed from its node. */
    POD_PROCESSES("access to pod processes"),
    /** All processes of a pod can be killed at once. */
    POD_KILL("Chaos Mesh with RBAC permissions for it, or access to pod processes"),
    /** The packets of single pods can be dropped or delayed, and connections to them can be tested. */
    POD_NETWORK("Chaos Mesh with RBAC permissions for it, to inject pod network faults"),
    /** The packets of nodes and pods can be dropped, delayed and rate-limited, and connections can be tested from inside them. */
    TRAFFIC("control over the network traffic of nodes"),
    /** The CPU and memory of one node can be stressed without affecting the others. */
    STRAIN("nodes whose CPU and memory can be stressed"),
    /** Pod volumes have their own file systems, which can be filled, stalled and shut down. */
    VOLUMES("volumes with their own file systems"),
    /** The kubelet can be suspended without the node's other daemons. */
    KUBELET("nodes whose kubelet is a separate process"),
    /** Any object can be changed and restored. */
    CHANGES("objects that the harness may change"),
    /** Blocking the API server's port also disconnects the cluster's own controllers. */
    API_OUTAGE("controllers that reach the API server through its public port");

    private final String requirement;

    Capability(String requirement) {
        this.requirement = requirement;
    }

    /** What a testbed needs for this capability, for messages. */
    public String requirement() {
        return requirement;
    }

    /** Whether only some node images have it. Every testbed has the other capabilities. */
    public boolean dependsOnNodeImage() {
        return this == KUBELET || this == API_OUTAGE;
    }
}
