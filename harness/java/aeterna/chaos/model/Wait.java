package aeterna.chaos.model;

/**
 * Something that a component waits for, in its own words.
 *
 * @param telling how much it explains
 * @param what one short line, such as {@code 91 sessions wait for SyncRep}
 */
public record Wait(Telling telling, String what) {
    /** How much a line explains, the most telling first. */
    public enum Telling {
        /** Why service does not come back. */
        CAUSE,
        /** What follows from that. */
        SYMPTOM,
        /** What helps to understand the other two. */
        CIRCUMSTANCE
    }

    /** One that says why service does not come back. */
    public static Wait cause(String what) {
        return new Wait(Telling.CAUSE, what);
    }

    /** One that follows from another. */
    public static Wait symptom(String what) {
        return new Wait(Telling.SYMPTOM, what);
    }

    /** One that explains nothing by itself. */
    public static Wait circumstance(String what) {
        return new Wait(Telling.CIRCUMSTANCE, what);
    }

    /** Whether it says why service does not come back. */
    public boolean isCause() {
        return telling == Telling.CAUSE;
    }
}
