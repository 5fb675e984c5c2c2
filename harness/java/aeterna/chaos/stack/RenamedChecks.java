package aeterna.chaos.stack;

import java.util.Map;

/** Translates the names of steady checks in released profiles, where they are the keys below {@code expected.unsteady}. */
final class RenamedChecks {
    /** A pattern for each released name, and its replacement. */
    private static final Map<String, String> RENAMED = Map.of(
            "api: as many replicas as the autoscaler wants", "api: replicas match the autoscaler's desired count",
            "api: only the gateway is let in", "api: the NetworkPolicy admits only the gateway",
            "backup: a full backup is there", "backup: a base backup exists",
            "monitoring: alerts are taken", "monitoring: Prometheus is connected to Alertmanager",
            "monitoring: nothing is alarming", "monitoring: no alert is firing",
            "opal: what server (\\d+) publishes reaches the clients of server (\\d+)",
                    "opal: updates from server $1 reach the clients of server $2",
            "postgres: (\\d+) standbys stream", "postgres: $1 standbys are streaming",
            "postgres: the operator has all instances", "postgres: the operator reports all instances ready");

    private RenamedChecks() {}

    /** The current name of a check. A name that was never changed is returned as it is. */
    static String current(String name) {
        return RENAMED.entrySet().stream()
                .filter(renamed -> name.matches(renamed.getKey()))
                .map(renamed -> name.replaceFirst(renamed.getKey(), renamed.getValue()))
                .findFirst()
                .orElse(name);
    }
}
