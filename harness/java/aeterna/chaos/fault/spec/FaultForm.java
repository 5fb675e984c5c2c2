package aeterna.chaos.fault.spec;

/** The targets or parts that a {@link FaultType} takes. */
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

    /** Whether its one target stands for all its pods. */
    public boolean whole() {
        return this == WORKLOAD || this == GROUP;
    }

    /** Whether the targets are under {@code from} and {@code to}. */
    public boolean twoSided() {
        return this == SIDES || this == NODE_SIDES || this == DEPENDENCY;
    }
}
