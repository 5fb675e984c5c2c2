package aeterna.chaos.fault.spec;

import java.util.Locale;
import java.util.Optional;

/**
 * The target of a fault as data: the pods that have a role, or their nodes or zones.
 *
 * @param name the workload, label selector, Service, leader group, node or zone
 * @param namespace empty for the stack's namespace
 * @param level whether the pods themselves are meant, or their nodes or zones
 * @param pick how many of those pods, nodes or zones are hit
 */
public record TargetSpec(TargetRole role, String name, Optional<String> namespace, TargetLevel level, TargetPick pick) {
    /** How the candidates are found. */
    public enum TargetRole {
        /** The pods of a Deployment, StatefulSet or DaemonSet, or those that a custom resource owns. */
        WORKLOAD,
        /** The pods that have all the labels. */
        LABEL,
        /** The pods that a Service selects. */
        SERVICE,
        /** The leader of a group. */
        LEADER,
        /** The members of a group, except its leader. */
        FOLLOWERS,
        /** The leader and the followers of a group. */
        MEMBERS,
        /** A node by name. */
        NODE,
        /** A zone by name. */
        ZONE;

        /** Whether the name is that of an entry under {@code leaders}. */
        public boolean ofGroup() {
            return this == LEADER || this == FOLLOWERS || this == MEMBERS;
        }

        /** Whether it names a node or a zone, and no pods. */
        public boolean isPlace() {
            return this == NODE || this == ZONE;
        }

        /** The key in a stack file. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a target resolves to. */
    public enum TargetLevel {
        POD,
        NODE,
        ZONE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One of the pods with that role in the stack's namespace. */
    public static TargetSpec pod(TargetRole role, String name) {
        return new TargetSpec(role, name, Optional.empty(), TargetLevel.POD, TargetPick.ONE);
    }

    /** A zone by name. */
    public static TargetSpec zone(String name) {
        return new TargetSpec(TargetRole.ZONE, name, Optional.empty(), TargetLevel.ZONE, TargetPick.ALL);
    }

    /** The same pods, or their nodes or zones. */
    public TargetSpec at(TargetLevel other) {
        return new TargetSpec(role, name, namespace, other, pick);
    }

    /** All pods that have another role in the same group. */
    public TargetSpec as(TargetRole other) {
        return new TargetSpec(other, name, namespace, TargetLevel.POD, TargetPick.ALL);
    }

    /** The candidates in words, whatever is picked from them. */
    public String candidates() {
        var where = namespace.map(other -> " in the namespace " + other).orElse("");
        return switch (role) {
            case WORKLOAD -> "the pods of " + name + where;
            case LABEL -> "the pods with " + name + where;
            case SERVICE -> "the pods of the Service " + name + where;
            case LEADER, FOLLOWERS, MEMBERS -> "the " + role + " of " + name;
            case NODE, ZONE -> name;
        };
    }

    /** The target as reports show it, such as {@code the zone of the leader of db}. */
    public String inWords() {
        var several = role == TargetRole.LEADER ? "" : "s";
        var all = level == TargetLevel.POD || role.isPlace()
                ? candidates()
                : "the " + level + several + " of " + candidates();
        return switch (pick.kind()) {
            case ALL -> all;
            case MINORITY, MAJORITY -> "a " + pick + " of " + all;
            case EACH -> "one of " + all;
            case COUNT -> (pick.count() == 1 ? "one" : pick) + " of " + all;
        };
    }

    /**
     * The entries of a fault's mapping. The fault's type implies the level.
     *
     * @param allByDefault whether the fault hits all candidates without {@code pick}
     */
    String entries(boolean allByDefault) {
        var implied = role.isPlace() || role == TargetRole.LEADER || (allByDefault && pick.equals(TargetPick.ALL));
        return role + ": " + scalar(name)
                + namespace.map(other -> ", namespace: " + scalar(other)).orElse("")
                + (implied ? "" : ", pick: " + pick);
    }

    /** The value of {@code from} or {@code to}. */
    String asSide() {
        return "{" + withLevel(true) + "}";
    }

    /** The entries where no fault type implies the level. */
    String withLevel(boolean allByDefault) {
        var pods = entries(allByDefault);
        return level == TargetLevel.POD || role.isPlace() ? pods : level + "Of: {" + pods + "}";
    }

    /** One line of text as a YAML scalar. */
    public static String scalar(String text) {
        return text.matches("[\\w/][\\w./=%-]*") && !text.equalsIgnoreCase("null")
                ? text
                : "'" + text.replace("'", "''") + "'";
    }
}
