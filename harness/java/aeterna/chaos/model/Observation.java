package aeterna.chaos.model;

/**
 * What a witness saw.
 *
 * @param seen how much of the fault is in effect
 * @param what the evidence, for display
 */
public record Observation(Extent seen, String what) {
    /** How much of a fault is in effect. */
    public enum Extent {
        /** The fault took effect and the cluster ended it, for example when the kubelet killed a frozen container. */
        NOTHING,
        /** On some of those aimed at, not on all. */
        PARTLY,
        /** The cluster accepted the request, and the stack has not completed it, such as a roll-out under way. */
        REQUESTED,
        /** On all of those aimed at, and nowhere else. */
        LANDED,
        /** On something that was not aimed at. */
        ELSEWHERE,
        /** It was there, and what it had hit has ended since by other means, such as a kubelet that kills what hangs. */
        REMEDIED;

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
