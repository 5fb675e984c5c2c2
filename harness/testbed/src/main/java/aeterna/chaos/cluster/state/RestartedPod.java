package aeterna.chaos.cluster.state;

import java.time.Instant;

/**
 * A pod in which the kubelet has restarted a container.
 *
 * @param restarted the latest restart, on the cluster's wall clock
 * @param storesOnNode whether it has an {@code emptyDir} or a {@code hostPath}, and no claim. Its replacement would lack that data
 */
public record RestartedPod(PodStatus status, Instant restarted, boolean storesOnNode) {}
