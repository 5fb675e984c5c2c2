package aeterna.chaos.model;

/**
 * What a witness saw.
 *
 * @param seen how much of the fault is in effect
 * @param what the evidence, for display
 * @param ofTargets how much of it is in effect on its targets, whatever else is affected
 */
public record Observation(Extent seen, String what, Extent ofTargets) {

    /** For a witness that saw only targets affected, or that cannot distinguish them from other objects. */
    public Observation(Extent seen, String what) {
        this(seen, what, seen);
    }

    /** Downgrades the extent on the targets, and appends the evidence. */
    public Observation downgradedTo(Extent less, String why) {
        return new Observation(seen == Extent.ELSEWHERE ? seen : less, what + "; " + why, less);
    }

    /** How much of a fault is in effect. */
    public enum Extent {
        /** Nothing is affected. */
        NOTHING,
        /** Some targets are affected, but not all. */
        PARTLY,
        /** The cluster accepted the request, and the stack has not completed it, such as a roll-out under way. */
        REQUESTED,
        /** All targets are affected, and nothing else. */
        LANDED,
        /** Something is affected that was not targeted. */
        ELSEWHERE,
        /** The fault took effect and the cluster ended it, for example when the kubelet killed a frozen container. */
        REMEDIED,
        /** Evidence from the rollback, such as a power cut's canaries, shows that the fault had no effect. */
        DISPROVED;

        /** True if the fault is still in effect, or the cluster itself ended it. */
        public boolean stayed() {
            return this == LANDED || this == REMEDIED;
        }

        /** True if the fault is no longer in effect. */
        public boolean over() {
            return this == NOTHING || this == REMEDIED;
        }
    }

    @Override
    public String toString() {
        return seen + ": " + what;
    }
}
