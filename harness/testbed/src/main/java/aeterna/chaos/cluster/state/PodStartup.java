package aeterna.chaos.cluster.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a pod has come in starting.
 *
 * @param created on the cluster's wall clock
 * @param readinessChanged when its Ready condition last changed, on the same clock
 * @param runsOnce whether the pod is meant to complete, as that of a Job
 * @param probed whether any container has a readiness or startup probe
 * @param claims the names of its PersistentVolumeClaims
 * @param containers init containers first, without those that have completed
 */
public record PodStartup(
        PodStatus status,
        Instant created,
        Instant readinessChanged,
        boolean runsOnce,
        boolean probed,
        List<String> claims,
        List<ContainerStartup> containers) {
    public PodStartup {
        claims = List.copyOf(claims);
        containers = List.copyOf(containers);
    }

    /**
     * One container.
     *
     * @param init whether it must complete before the next one starts; false for a sidecar
     * @param waiting the reason and message of a waiting container; otherwise empty
     * @param addresses the parts of its spec that may name other hosts: command, arguments and variables such as {@code DB_HOST}
     * @param crash its latest run that ended, unless that run was meant to
     */
    public record ContainerStartup(
            String name,
            boolean init,
            boolean running,
            int restarts,
            String waiting,
            String addresses,
            Optional<ContainerCrash> crash) {
        /** Whether the latest pull of its image has failed. */
        public boolean pullFailed() {
            return waiting.startsWith("ErrImagePull") || waiting.startsWith("ImagePullBackOff");
        }
    }

    /**
     * A run of a container that has ended.
     *
     * @param id differs between the runs of a container
     * @param reason such as {@code Error} or {@code OOMKilled}
     * @param message the runtime's or the container's termination message; often empty
     */
    public record ContainerCrash(String id, int exitCode, String reason, String message, Duration ran) {}
}
