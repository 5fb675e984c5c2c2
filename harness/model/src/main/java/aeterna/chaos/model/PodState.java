package aeterna.chaos.model;

import java.util.Optional;

/**
 * Where a pod is in its lifecycle, and what it waits for.
 *
 * @param container the container that it waits for; empty if there is none
 * @param message Kubernetes' reason and message; often empty
 * @param exit the latest run of a container that has ended, unless it was an init container that completed
 */
public record PodState(PodStep step, String container, String message, Optional<Exit> exit) {
    /** The steps of a pod's lifecycle. */
    public enum PodStep {
        /** The scheduler has not decided yet. */
        PENDING,
        UNSCHEDULABLE,
        /** The kubelet prepares the volumes, the network or the images. */
        CREATING,
        /** An image cannot be pulled, or a container cannot be created. */
        CANNOT_START,
        /** An init container is running. */
        INITIALIZING,
        /** A container is running, and its startup probe has not passed. */
        STARTING,
        /** A container is running, and its readiness probe does not pass. */
        UNREADY,
        /** A container has exited, and is not running again. */
        EXITED,
        /** The containers are ready as far as is known, and the pod is not. Usually its node has stopped reporting. */
        UNREACHABLE,
        READY,
        /** The pod has ended for good, as after an eviction by the kubelet. */
        ENDED,
        TERMINATING,
        DELETED
    }

    /**
     * The end of a container's run.
     *
     * @param reason such as {@code Error} or {@code OOMKilled}
     */
    public record Exit(String container, int code, String reason) {}

    /** The scheduler's words for a node that cannot reach a pod's volume, as a regular expression. */
    public static final String VOLUME_ELSEWHERE =
            "volume node affinity|PersistentVolume's node affinity|volume zone|\\[VolumeBinding]";

    /** A state without details. */
    public static PodState of(PodStep step) {
        return new PodState(step, "", "", Optional.empty());
    }

    /** The state once the pod no longer exists. */
    public PodState deleted() {
        return new PodState(PodStep.DELETED, "", "", exit);
    }
}
