package aeterna.chaos.model;

import java.util.List;

/** The kinds of Kubernetes workloads that a stack file can name as {@code KIND/NAME}. */
public final class WorkloadKinds {
    public static final List<String> ALL = List.of("Deployment", "StatefulSet", "DaemonSet");

    private WorkloadKinds() {}
}
