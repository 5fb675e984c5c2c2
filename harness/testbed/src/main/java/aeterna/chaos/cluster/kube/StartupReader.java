package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStartup.ContainerCrash;
import aeterna.chaos.cluster.state.PodStartup.ContainerStartup;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads how far a Kubernetes pod has come in starting. */
final class StartupReader {
    private static final String ALWAYS = "Always";
    private static final Pattern ADDRESS = Pattern.compile("(?i)HOST|URL|URI|ADDR|SERVER|ENDPOINT|DSN");

    private StartupReader() {}

    static PodStartup read(Pod pod) {
        var spec = pod.getSpec();
        var runsOnce =
                !Objects.requireNonNullElse(spec.getRestartPolicy(), ALWAYS).equals(ALWAYS);
        var first = spec.getInitContainers().stream().flatMap(container -> {
            var init = !ALWAYS.equals(container.getRestartPolicy());
            return container(container, pod.getStatus().getInitContainerStatuses(), init, init || runsOnce).stream();
        });
        var main = spec.getContainers().stream()
                .flatMap(container ->
                        container(container, pod.getStatus().getContainerStatuses(), false, runsOnce).stream());
        return new PodStartup(
                PodReader.status(pod),
                instant(pod.getMetadata().getCreationTimestamp()),
                pod.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .map(condition -> instant(condition.getLastTransitionTime()))
                        .findFirst()
                        .orElse(Instant.EPOCH),
                runsOnce,
                spec.getContainers().stream()
                        .anyMatch(one -> one.getReadinessProbe() != null || one.getStartupProbe() != null),
                spec.getVolumes().stream()
                        .flatMap(volume -> volume.getEphemeral() != null
                                ? Stream.of(pod.getMetadata().getName() + "-" + volume.getName())
                                : Stream.ofNullable(volume.getPersistentVolumeClaim())
                                        .map(claim -> claim.getClaimName()))
                        .toList(),
                Stream.concat(first, main).toList());
    }

    /** Empty if the container has completed. */
    private static Optional<ContainerStartup> container(
            Container spec, List<ContainerStatus> statuses, boolean init, boolean completes) {
        var status = statuses.stream()
                .filter(one -> one.getName().equals(spec.getName()))
                .findFirst();
        var state = status.map(ContainerStatus::getState);
        var ended = state.map(ContainerState::getTerminated);
        if (completes && ended.filter(run -> run.getExitCode() == 0).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new ContainerStartup(
                spec.getName(),
                init,
                state.map(ContainerState::getRunning).isPresent(),
                status.map(ContainerStatus::getRestartCount).orElse(0),
                state.map(ContainerState::getWaiting)
                        .map(waiting -> PodReader.said(waiting.getReason(), waiting.getMessage()))
                        .orElse(""),
                addresses(spec),
                ended.or(() -> status.map(ContainerStatus::getLastState).map(ContainerState::getTerminated))
                        .filter(run -> !completes || run.getExitCode() != 0)
                        .map(StartupReader::crash)));
    }

    private static String addresses(Container spec) {
        var variables = spec.getEnv().stream()
                .filter(variable -> ADDRESS.matcher(variable.getName()).find())
                .map(EnvVar::getValue);
        return Stream.of(spec.getCommand().stream(), spec.getArgs().stream(), variables)
                .flatMap(texts -> texts)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("\n"));
    }

    private static ContainerCrash crash(ContainerStateTerminated run) {
        var started = instant(run.getStartedAt());
        var finished = instant(run.getFinishedAt());
        return new ContainerCrash(
                run.getContainerID() + " " + finished,
                run.getExitCode(),
                Objects.requireNonNullElse(run.getReason(), "Error"),
                Objects.requireNonNullElse(run.getMessage(), "").strip(),
                // A container that could not be started has the epoch as its start.
                started.equals(Instant.EPOCH) || finished.isBefore(started)
                        ? Duration.ZERO
                        : Duration.between(started, finished));
    }

    private static Instant instant(String timestamp) {
        return timestamp == null ? Instant.EPOCH : Instant.parse(timestamp);
    }
}
