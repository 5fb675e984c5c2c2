package aeterna.chaos.model;

/** A feature of a testbed that a fault can require. If it is missing, the run is VOID and the reason names it. */
public enum Capability {
    /** Blocking the API server's port also disconnects the cluster's own controllers. */
    MACHINE_POWER("nodes that can be powered off"),
    /** All processes of a machine can be stopped and continued. */
    MACHINE_FREEZE("nodes that can be frozen"),
    /** A machine can be cut off from the network and connected again. */
    MACHINE_NETWORK("nodes that can be disconnected from the network"),
    /** The processes of a pod can be seen, stopped, continued and killed from its machine. */
    POD_PROCESSES("access to pod processes"),
    /** All processes of a pod can be killed at once. */
    POD_KILL("Chaos Mesh with RBAC permissions for it, or access to pod processes"),
    /** What single pods send and get can be dropped, lost or delayed, and connections tried from pods of the harness. */
    POD_NETWORK("Chaos Mesh with RBAC permissions for it, to inject pod network faults"),
    /** Packets of machines and pods can be dropped, lost, delayed and slowed down, and connections tried from inside. */
    TRAFFIC("control over the network traffic of nodes"),
    /** Processor time and memory of one machine can be used up without hurting the others. */
    STRAIN("nodes whose CPU and memory can be stressed"),
    /** Volumes of pods have file systems of their own, which can be looked at and filled. */
    VOLUMES("volumes with their own file systems"),
    /** Closing the API server's port cuts off the cluster's own controllers too. */
    API_OUTAGE("controllers that reach the API server through its public port");

    private final String inWords;

    Capability(String inWords) {
        this.inWords = inWords;
    }

    /** What a testbed needs for this capability, for messages. */
    public String inWords() {
        return inWords;
    }
}
