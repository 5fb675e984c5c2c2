package aeterna.chaos.cluster.state;

/**
 * The API server's response to an eviction.
 *
 * @param why its message, which names the blocking PDB; empty if the eviction was accepted
 */
public record Eviction(Decision answer, String why) {
    /** The outcome of the request. */
    public enum Decision {
        /** The pod is terminating. */
        ACCEPTED,
        /** The pod is already gone, or was replaced. */
        GONE,
        /** A disruption budget does not allow it at this moment. */
        NOT_NOW,
        /** A retry will not help, for example because two PDBs select the pod. */
        NEVER
    }

    public boolean accepted() {
        return answer == Decision.ACCEPTED;
    }
}
