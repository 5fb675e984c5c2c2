package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.cluster.state.PodParts;
import aeterna.chaos.cluster.state.PodStatus;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Converts Kubernetes pods to the harness's types. */
final class PodReader {
    private PodReader() {}

    static Optional<Pod> find(KubernetesClient client, String namespace, String name) {
        return Optional.ofNullable(
                client.pods().inNamespace(namespace).withName(name).get());
    }

    static PodStatus status(Pod pod) {
        var status = pod.getStatus();
        return new PodStatus(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""),
                status.getPhase(),
                status.getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True")),
                pod.getMetadata().getDeletionTimestamp() != null,
                pod.getMetadata().getUid(),
                status.getContainerStatuses().stream()
                        .mapToInt(ContainerStatus::getRestartCount)
                        .sum(),
                Objects.requireNonNullElse(status.getPodIP(), ""),
                Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of()),
                pod.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                        .map(owner -> owner.getKind() + "/" + owner.getName())
                        .findFirst()
                        .orElse(""),
                trouble(pod),
                PodStates.of(pod),
                status.getContainerStatuses().stream().anyMatch(PodStates::hasExited),
                started(pod));
    }

    private static List<PodStatus.StartedContainer> started(Pod pod) {
        var images = Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .filter(container -> container.getImage() != null)
                .collect(Collectors.toMap(Container::getName, Container::getImage, (one, same) -> one));
        return Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .filter(status -> StringUtils.isNotEmpty(status.getImageID()) && images.containsKey(status.getName()))
                .map(status -> new PodStatus.StartedContainer(
                        status.getName(), images.get(status.getName()), status.getImageID()))
                .toList();
    }

    /** Prefers a waiting container's reason, then a terminated container's, then a false condition's. */
    private static String trouble(Pod pod) {
        var states = pod.getStatus().getContainerStatuses().stream()
                .map(ContainerStatus::getState)
                .toList();
        var waiting = states.stream()
                .map(ContainerState::getWaiting)
                .filter(Objects::nonNull)
                .map(state -> said(state.getReason(), state.getMessage()));
        var terminated = states.stream()
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .map(state -> said(state.getReason(), "exit code " + state.getExitCode()));
        var unmet = pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getStatus().equals("False"))
                .map(condition -> said(condition.getReason(), condition.getMessage()));
        return Stream.of(waiting, terminated, unmet)
                .flatMap(Function.identity())
                .findFirst()
                .orElse("");
    }

    static String said(String reason, String message) {
        return Stream.of(reason, message).filter(Objects::nonNull).collect(Collectors.joining(": "));
    }

    static PodParts parts(Pod pod) {
        var claims = pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .collect(Collectors.toMap(
                        Volume::getName,
                        volume -> volume.getPersistentVolumeClaim().getClaimName()));
        var mounts = pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getVolumeMounts().stream())
                .filter(mount -> claims.containsKey(mount.getName()))
                .collect(Collectors.toMap(
                        VolumeMount::getMountPath, mount -> claims.get(mount.getName()), (one, same) -> one));
        var sidecars = sidecars(pod).stream().map(Container::getName).toList();
        return new PodParts(
                pod.getMetadata().getUid(),
                ids(pod.getStatus().getContainerStatuses().stream()),
                mounts,
                ids(pod.getStatus().getInitContainerStatuses().stream()
                        .filter(status -> sidecars.contains(status.getName()))));
    }

    /** The init containers that keep running. */
    static List<Container> sidecars(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .toList();
    }

    private static Map<String, String> ids(Stream<ContainerStatus> statuses) {
        return statuses.filter(status -> status.getContainerID() != null)
                .collect(Collectors.toMap(
                        ContainerStatus::getName,
                        status -> status.getContainerID().replaceFirst("^.*://", "")));
    }

    static List<PodImages> images(KubernetesClient client, Map<String, String> labels) {
        return Parts.of(client.pods().inAnyNamespace().withLabels(labels))
                .map(PodReader::images)
                .toList();
    }

    static PodImages images(Pod pod) {
        var spec = pod.getSpec();
        var statuses = Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .toList();
        var containers = Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .map(container -> {
                    var status = statuses.stream()
                            .filter(one -> one.getName().equals(container.getName()))
                            .findFirst();
                    return new PodImages.ContainerImage(
                            container.getImage(),
                            status.map(ContainerStatus::getImageID).orElse(""),
                            status.map(ContainerStatus::getState)
                                    .map(ContainerState::getWaiting)
                                    .map(state -> said(state.getReason(), state.getMessage()))
                                    .orElse(""));
                })
                .toList();
        return new PodImages(
                status(pod),
                containers,
                spec.getImagePullSecrets().stream()
                        .flatMap(secret -> Stream.ofNullable(secret.getName()))
                        .distinct()
                        .toList(),
                spec.getTolerations().stream()
                        .map(toleration -> Objects.requireNonNullElse(toleration.getKey(), ""))
                        .toList());
    }
}
