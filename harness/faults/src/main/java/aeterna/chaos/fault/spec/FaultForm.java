package aeterna.chaos.fault.spec;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The targets or parts that a fault takes. */
@API(status = STABLE)
public enum FaultForm {
    /** No target. */
    NONE,
    /** Pods. */
    PODS,
    /** One whole workload. */
    WORKLOAD,
    /** A node by name, or the nodes of pods. */
    NODES,
    /** A zone by name, or the zones of pods. */
    ZONES,
    /** Pods, a node or a zone by name, or the nodes or zones of pods. */
    ANY_TARGET,
    /** The leader of a group. */
    LEADER,
    /** All pods of a group. */
    GROUP,
    /** Two sides: both are pods, or both are nodes or zones. */
    SIDES,
    /** Two sides that are nodes or zones. */
    NODE_SIDES,
    /** All pods of a caller, and all pods of its dependency. */
    DEPENDENCY,
    /** Two or more faults. */
    COMBINATION,
    /** One fault. */
    REPETITION,
    /** Steps, each with a fault and its times. */
    STEPS;

    /** The keys that can name its target, or each of its sides. */
    @API(status = INTERNAL)
    public List<String> roles() {
        return switch (this) {
            case PODS -> podsOr();
            case WORKLOAD -> List.of("workload");
            case NODES -> podsOr("node");
            case ZONES -> podsOr("zone");
            case LEADER -> List.of("leader");
            case GROUP -> List.of("members", "workload", "label", "service");
            case DEPENDENCY -> List.of("workload", "label", "service");
            case SIDES, ANY_TARGET -> podsOr("node", "zone", "nodeOf", "zoneOf");
            case NODE_SIDES -> List.of("node", "zone", "nodeOf", "zoneOf");
            case NONE, COMBINATION, REPETITION, STEPS -> List.of();
        };
    }

    private static List<String> podsOr(String... others) {
        return Stream.concat(
                        Stream.of("workload", "label", "service", "leader", "follower", "followers", "members"),
                        Stream.of(others))
                .toList();
    }

    /** The keys under the fault's name, apart from its parameters. */
    @API(status = INTERNAL)
    public List<String> keys() {
        return switch (this) {
            case NONE -> List.of();
            case SIDES, NODE_SIDES, DEPENDENCY -> List.of("from", "to");
            case COMBINATION -> List.of("faults");
            case REPETITION -> List.of("fault");
            case STEPS -> List.of("steps");
            case PODS, WORKLOAD, NODES, ZONES, ANY_TARGET, LEADER, GROUP ->
                podsOr("node", "zone", "nodeOf", "zoneOf", "pick", "namespace");
        };
    }

    /** Its targets for listings, such as "pods or node". */
    @API(status = INTERNAL)
    public String inWords() {
        var targets = String.join(", ", roles().isEmpty() ? keys() : roles())
                .replace(String.join(", ", podsOr()), "pods")
                .replaceFirst(", (\\w+)$", " or $1");
        return this == NONE ? "none" : (twoSided() ? "from, to: " : "") + targets;
    }

    /** What its single target resolves to, unless the target says so itself. */
    @API(status = INTERNAL)
    public TargetLevel level() {
        return this == NODES ? TargetLevel.NODE : this == ZONES ? TargetLevel.ZONE : TargetLevel.POD;
    }

    /** Whether its one target stands for all its pods. */
    @API(status = INTERNAL)
    public boolean whole() {
        return this == WORKLOAD || this == GROUP;
    }

    /** Whether the targets are under {@code from} and {@code to}. */
    @API(status = INTERNAL)
    public boolean twoSided() {
        return this == SIDES || this == NODE_SIDES || this == DEPENDENCY;
    }
}
