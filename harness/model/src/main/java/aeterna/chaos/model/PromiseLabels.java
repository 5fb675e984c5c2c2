package aeterna.chaos.model;

import java.util.Map;

/**
 * The labels of stored texts, for older histories and for promises without a finding. A released promise keeps its text, because
 * that is a key in {@code summary.json}, a label of metrics, and what expectations of format 2 match.
 */
public final class PromiseLabels {
    private static final String TIME = "([\\d.]+ (?:s|min))";

    /** Stored texts as regular expressions, of which no two match the same text, and their labels. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            Map.entry("served again within " + TIME, "recovery time at most $1"),
            Map.entry("(reads|writes) served again within " + TIME, "recovery time of $1 at most $2"),
            Map.entry("served again within " + TIME + " of healing", "recovery time after fault removal at most $1"),
            Map.entry("redundant again within " + TIME, "time to full redundancy at most $1"),
            Map.entry("acknowledged writes lost from " + TIME + " at most", "data loss window at most $1"),
            Map.entry("nobody is promoted", "no standby is promoted"),
            Map.entry("at most (\\d+) promoted", "number of promotions at most $1"),
            Map.entry("no pod restarts for it", "no other pod restarts"),
            Map.entry("no pod restarts for it but of (.+)", "no other pod restarts, except pods of $1"),
            Map.entry("never fewer than (\\d+) of (\\S+) Ready", "Ready pods of $2 never below $1"),
            Map.entry("whole on other nodes within " + TIME + ": (.+)", "rescheduled to other nodes within $1: $2"),
            Map.entry("exactly the pods that are bound to their nodes wait", "only node-bound pods stay Pending"),
            Map.entry("nobody but the gateway is ever let in", "the NetworkPolicy admits only the gateway"),
            Map.entry("no alert fires but (.+)", "no alert fires except $1"),
            Map.entry("alerts end within " + TIME, "alerts resolve within $1"),
            Map.entry("restored to the point exactly", "the point-in-time restore is exact"));

    private PromiseLabels() {}

    /** The label of the promise with that stored text. A text that needs no translation is its own label. */
    public static String of(String text) {
        return LABELS.entrySet().stream()
                .filter(label -> text.matches(label.getKey()))
                .map(label -> text.replaceFirst("^(?:" + label.getKey() + ")$", label.getValue()))
                .findFirst()
                .orElse(text);
    }
}
