package aeterna.chaos.model;

/** What a testbed lets a fault do; a fault that needs a missing one says which. */
public enum Capability {
    /** Machines can be switched off without warning and on again. */
    MACHINE_POWER("machines that can be switched off"),
    /** All processes of a machine can be stopped and continued. */
    MACHINE_FREEZE("machines whose processes can be stopped"),
    /** A machine can be cut off from the network and connected again. */
    MACHINE_NETWORK("machines that can be cut off"),
    /** The processes of a pod can be seen, stopped, continued and killed from its machine. */
    POD_PROCESSES("access to the processes of its pods"),
    /** All processes of a pod can be killed at once. */
    POD_KILL("Chaos Mesh and the rights to it, or access to the processes of its pods"),
    /** What single pods send and get can be dropped, lost or delayed, and connections tried from pods of the harness. */
    POD_NETWORK("Chaos Mesh and the rights to it, for the network of single pods"),
    /** Packets of machines and pods can be dropped, lost, delayed and slowed down, and connections tried from inside. */
    TRAFFIC("power over the packets of its network"),
    /** Processor time and memory of one machine can be used up without hurting the others. */
    STRAIN("machines whose processors and memory can be used up"),
    /** Volumes of pods have file systems of their own, which can be looked at and filled. */
    VOLUMES("volumes with file systems of their own"),
    /** Closing the API server's port cuts off the cluster's own controllers too. */
    API_OUTAGE("an API server that its own controllers reach by the same port as everyone else");

    private final String inWords;

    Capability(String inWords) {
        this.inWords = inWords;
    }

    /** What a testbed must have for it. */
    public String inWords() {
        return inWords;
    }
}
