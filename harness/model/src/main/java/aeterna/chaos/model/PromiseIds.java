package aeterna.chaos.model;

import java.util.Map;
import java.util.stream.Stream;

/** Finds the id of a promise that is known only by its text: one that has no finding, or a finding of format 1 or 2. */
public final class PromiseIds {
    /** The id of the check of an API's operations. */
    public static final String OPERATIONS = "operations";

    private static final String TIME = "[\\d.]+ (?:s|min)";

    /** The texts of built-in promises, as regular expressions, and their ids. */
    private static final Map<String, String> BUILT_IN = Map.ofEntries(
            Map.entry("served again within " + TIME, "recoveryTime"),
            Map.entry("(reads|writes) served again within " + TIME, "recoveryTime.$1"),
            Map.entry("served again within " + TIME + " of healing", "recoveryAfterHealing"),
            Map.entry("redundant again within " + TIME, "redundancyTime"),
            Map.entry("a new pod Ready within " + TIME, "newPodReady"),
            Map.entry("no acknowledged write lost", "noDataLoss"),
            Map.entry("acknowledged writes lost from " + TIME + " at most", "lossWindow"),
            Map.entry("never two primaries", "singlePrimary"),
            Map.entry("never two primaries behind (.+)", "singlePrimary.$1"),
            Map.entry("nobody is promoted|at most \\d+ promoted", "maxPromotions"),
            Map.entry("(\\S+) has a new leader within " + TIME, "leaderElection.$1"),
            Map.entry("no pod restarts for it.*", "noCollateralRestarts"),
            Map.entry("never fewer than \\d+ of (\\S+) Ready", "minReady.$1"),
            Map.entry("whole on other nodes within " + TIME + ": (.+)", "rescheduled.$1"),
            Map.entry("exactly the pods that are bound to their nodes wait", "pendingPods"),
            Map.entry("(\\S+) spread evenly over the zones at the end", "zoneSpread.$1"),
            Map.entry("(\\S+) scales out within " + TIME, "scaleOut.$1"),
            Map.entry("nobody but the gateway is ever let in", "networkPolicy"),
            Map.entry("the alert (\\S+) fires within " + TIME, "alertFires.$1"),
            Map.entry("no alert fires.*", "onlyExpectedAlerts"),
            Map.entry("alerts end within " + TIME, "alertsResolve"),
            Map.entry("restored to the point exactly", "exactRestore"));

    private PromiseIds() {}

    /** The id of a built-in promise. Any other text becomes its words without the times, joined by dashes. */
    public static String ofText(String text) {
        for (var builtIn : BUILT_IN.entrySet()) {
            if (text.matches(builtIn.getKey())) {
                return text.replaceFirst("^(?:" + builtIn.getKey() + ")$", builtIn.getValue())
                        .replace(", ", "+");
            }
        }
        return text.replaceAll(TIME + "\\b", "")
                .replaceAll("[^\\p{L}\\p{N}]+", " ")
                .strip()
                .replace(' ', '-');
    }

    /** Whether every promise with that id is about {@linkplain Promise#safety() safety}. */
    public static boolean isAboutSafety(String id) {
        return Stream.of("check", "noDataLoss", "lossWindow", "singlePrimary", "exactRestore")
                .anyMatch(name -> covers(name, id));
    }

    /** Whether a name means that id: {@code recoveryTime} also means {@code recoveryTime.writes}. */
    public static boolean covers(String name, String id) {
        return id.equals(name) || id.startsWith(name + ".");
    }
}
