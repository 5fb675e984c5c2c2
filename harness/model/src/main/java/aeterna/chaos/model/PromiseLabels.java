package aeterna.chaos.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The labels of stored texts, for older histories and for promises without a finding. A built-in promise keeps its text, because
 * that is a key in {@code summary.json}, a label of metrics, and what expectations of format 2 match.
 */
public final class PromiseLabels {
    private static final String TIME = "([\\d.]+ (?:s|min))";

    /** Stored texts as regular expressions, of which no two match the same text, and their labels. */
    private static final List<Translation> LABELS = List.of(
            new Translation("served again within " + TIME, "recovery time at most $1"),
            new Translation("(reads|writes) served again within " + TIME, "recovery time of $1 at most $2"),
            new Translation(
                    "served again within " + TIME + " of healing", "recovery time after fault removal at most $1"),
            new Translation("redundant again within " + TIME, "time to full redundancy at most $1"),
            new Translation("acknowledged writes lost from " + TIME + " at most", "data loss window at most $1"),
            new Translation("nobody is promoted", "no standby is promoted"),
            new Translation("at most (\\d+) promoted", "number of promotions at most $1"),
            new Translation("no pod restarts for it", "no other pod restarts"),
            new Translation("no pod restarts for it but of (.+)", "no other pod restarts, except pods of $1"),
            new Translation("never fewer than (\\d+) of (\\S+) Ready", "Ready pods of $2 never below $1"),
            new Translation(
                    "whole on other nodes within " + TIME + ": (.+)", "rescheduled to other nodes within $1: $2"),
            new Translation("exactly the pods that are bound to their nodes wait", "only node-bound pods stay Pending"),
            new Translation("nobody but the gateway is ever let in", "the NetworkPolicy admits only the gateway"),
            new Translation("no alert fires but (.+)", "no alert fires except $1"),
            new Translation("alerts end within " + TIME, "alerts resolve within $1"),
            new Translation("restored to the point exactly", "the point-in-time restore is exact"));

    private record Translation(Pattern text, String label) {
        Translation(String text, String label) {
            this(Pattern.compile("^(?:" + text + ")$"), label);
        }

        Optional<String> of(String stored) {
            var matcher = text.matcher(stored);
            return matcher.matches() ? Optional.of(matcher.replaceFirst(label)) : Optional.empty();
        }
    }

    private PromiseLabels() {}

    /** The label of the promise with that stored text. A text that needs no translation is its own label. */
    public static String of(String text) {
        return LABELS.stream()
                .flatMap(translation -> translation.of(text).stream())
                .findFirst()
                .orElse(text);
    }
}
