package aeterna.chaos.model;

/**
 * What a witness saw.
 *
 * @param seen how much of the damage
 * @param what the evidence, such as {@code uid of aeterna/aeterna-postgres-1 changed from 1f… to 8a…}
 */
public record Observation(Extent seen, String what) {
    /** How much of the damage is there to see. */
    public enum Extent {
        /** No trace of it. */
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

        /** Whether the damage has had its time: it is there, or was ended by what it had hit. */
        public boolean stayed() {
            return this == LANDED || this == REMEDIED;
        }

        /** Whether no damage is left. */
        public boolean over() {
            return this == NOTHING || this == REMEDIED;
        }
    }

    @Override
    public String toString() {
        return seen + ": " + what;
    }
}
