package aeterna.chaos.cluster.state;

/** The {@code spec.replicas} of a Deployment or StatefulSet. */
public record DesiredReplicas(String kind, String workload, int count) {}
