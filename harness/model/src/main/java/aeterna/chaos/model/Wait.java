package aeterna.chaos.model;

/**
 * A component's own report of what blocks it.
 *
 * @param telling its diagnostic value
 * @param what one short line, such as {@code 91 sessions wait for SyncRep}
 * @param confirms the id of the audit rule whose finding would explain it; usually empty
 */
public record Wait(Relevance telling, String what, String confirms) {
    public Wait(Relevance telling, String what) {
        this(telling, what, "");
    }

    /** The diagnostic value of a report, highest first. */
    public enum Relevance {
        /** The reason why the service has not recovered. */
        CAUSE,
        /** A consequence of the cause. */
        SYMPTOM,
        /** Context for the cause and its symptoms. */
        CIRCUMSTANCE
    }

    public static Wait cause(String what) {
        return new Wait(Relevance.CAUSE, what);
    }

    public static Wait symptom(String what) {
        return new Wait(Relevance.SYMPTOM, what);
    }

    public static Wait circumstance(String what) {
        return new Wait(Relevance.CIRCUMSTANCE, what);
    }

    /** A copy that confirms a finding of that audit rule. */
    public Wait confirming(String rule) {
        return new Wait(telling, what, rule);
    }

    public boolean isCause() {
        return telling == Relevance.CAUSE;
    }
}
