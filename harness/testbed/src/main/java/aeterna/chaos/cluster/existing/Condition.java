package aeterna.chaos.cluster.existing;

/**
 * The result of one precondition for injecting faults into an existing cluster.
 *
 * @param subject a short name
 * @param seen the observed state
 * @param remedy the fix, in full sentences; empty if it is met
 */
public record Condition(String subject, boolean met, String seen, String remedy) {
    public static Condition met(String subject, String seen) {
        return new Condition(subject, true, seen, "");
    }

    public static Condition unmet(String subject, String seen, String remedy) {
        return new Condition(subject, false, seen, remedy);
    }

    @Override
    public String toString() {
        return subject + ": " + seen + (remedy.isEmpty() ? "" : ". " + remedy);
    }
}
