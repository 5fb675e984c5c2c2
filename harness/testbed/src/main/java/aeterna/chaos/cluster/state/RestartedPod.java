package aeterna.chaos.cluster.state;

import java.time.Instant;

/**
 * A pod in which the kubelet has restarted a container.
 *
 * @param restarted the latest restart, on the cluster's wall clock
 */
public record RestartedPod(PodStatus status, Instant restarted, PodStorage storage) {
    /** The most durable place that a pod has for its data. */
    public enum PodStorage {
        /** A restart has emptied it. */
        CONTAINER,
        /** An {@code emptyDir} or a {@code hostPath}. A replacement would lack that data. */
        NODE,
        CLAIM
    }
}
