package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.cluster.state.RestartedPod.PodStorage;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the latest restart among a pod's running containers. */
final class RestartReader {
    private RestartReader() {}

    static Optional<RestartedPod> read(Pod pod) {
        return Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .flatMap(container -> restart(container).stream())
                .max(Comparator.naturalOrder())
                .map(latest -> new RestartedPod(PodReader.status(pod), latest, storage(pod)));
    }

    private static PodStorage storage(Pod pod) {
        var volumes = pod.getSpec().getVolumes();
        if (volumes.stream().anyMatch(each -> each.getPersistentVolumeClaim() != null)) {
            return PodStorage.CLAIM;
        }
        return volumes.stream().anyMatch(each -> each.getEmptyDir() != null || each.getHostPath() != null)
                ? PodStorage.NODE
                : PodStorage.CONTAINER;
    }

    private static Optional<Instant> restart(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .filter(_ -> container.getRestartCount() > 0)
                .map(ContainerState::getRunning)
                .map(ContainerStateRunning::getStartedAt)
                .map(Instant::parse);
    }
}
