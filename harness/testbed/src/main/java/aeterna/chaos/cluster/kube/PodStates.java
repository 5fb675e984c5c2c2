package aeterna.chaos.cluster.kube;

import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a pod's {@link PodState} from its status. */
final class PodStates {
    private static final Set<String> CREATING = Set.of("ContainerCreating", "PodInitializing", "");

    private final Pod pod;
    private final List<ContainerStatus> inits;
    private final List<ContainerStatus> containers;

    private PodStates(Pod pod) {
        this.pod = pod;
        inits = pod.getStatus().getInitContainerStatuses().stream()
                .filter(container -> !completed(container))
                .toList();
        containers = Stream.concat(inits.stream(), pod.getStatus().getContainerStatuses().stream())
                .toList();
    }

    static PodState of(Pod pod) {
        return new PodStates(pod).read();
    }

    private static boolean completed(ContainerStatus container) {
        var ended = state(container).getTerminated();
        return ended != null && Objects.equals(ended.getExitCode(), 0);
    }

    /** Whether the container has exited, and is not running again. */
    static boolean hasExited(ContainerStatus container) {
        var state = state(container);
        return state.getTerminated() != null
                || (state.getWaiting() != null
                        && "CrashLoopBackOff".equals(state.getWaiting().getReason()));
    }

    private static ContainerState state(ContainerStatus container) {
        return Objects.requireNonNullElseGet(container.getState(), ContainerState::new);
    }

    private PodState read() {
        var status = pod.getStatus();
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return in(
                    PodStep.TERMINATING,
                    "",
                    condition("DisruptionTarget", "True").map(PodStates::said));
        }
        if ("Failed".equals(status.getPhase()) || "Succeeded".equals(status.getPhase())) {
            return in(PodStep.ENDED, "", Optional.of(PodReader.said(status.getReason(), status.getMessage())));
        }
        if (condition("Ready", "True").isPresent()) {
            return in(PodStep.READY, "", Optional.empty());
        }
        if (Objects.requireNonNullElse(pod.getSpec().getNodeName(), "").isEmpty()) {
            var refusal = condition("PodScheduled", "False").map(PodCondition::getMessage);
            return in(refusal.isPresent() ? PodStep.UNSCHEDULABLE : PodStep.PENDING, "", refusal);
        }
        if (containers.isEmpty()) {
            return in(PodStep.CREATING, "", Optional.empty());
        }
        return containers.stream()
                .filter(container -> !Boolean.TRUE.equals(container.getReady()))
                .findFirst()
                .map(this::waitingFor)
                .orElseGet(() ->
                        in(PodStep.UNREACHABLE, "", condition("Ready", "False").map(PodStates::said)));
    }

    private PodState waitingFor(ContainerStatus container) {
        var name = container.getName();
        var state = state(container);
        if (state.getRunning() != null) {
            var started = Boolean.TRUE.equals(container.getStarted()) ? PodStep.UNREADY : PodStep.STARTING;
            // A sidecar is an init container too, but the pod does not wait for its end.
            var initializing = inits.contains(container)
                    && condition("Initialized", "True").isEmpty();
            return in(initializing ? PodStep.INITIALIZING : started, name, Optional.empty());
        }
        var waiting = Optional.ofNullable(state.getWaiting());
        var reason = waiting.map(one -> Objects.requireNonNullElse(one.getReason(), ""))
                .orElse("");
        var message = waiting.map(one -> PodReader.said(one.getReason(), one.getMessage()));
        if (hasExited(container)) {
            return in(PodStep.EXITED, name, message);
        }
        return CREATING.contains(reason)
                ? in(PodStep.CREATING, "", Optional.empty())
                : in(PodStep.CANNOT_START, name, message);
    }

    private PodState in(PodStep step, String container, Optional<String> message) {
        return new PodState(step, container, message.orElse(""), exit());
    }

    private Optional<PodState.Exit> exit() {
        record Ended(String at, PodState.Exit exit) {}
        return containers.stream()
                .flatMap(container -> Stream.of(container.getState(), container.getLastState())
                        .filter(state -> state != null && state.getTerminated() != null)
                        .map(ContainerState::getTerminated)
                        .limit(1)
                        .map(ended -> new Ended(
                                Objects.requireNonNullElse(ended.getFinishedAt(), ""),
                                new PodState.Exit(
                                        container.getName(),
                                        Objects.requireNonNullElse(ended.getExitCode(), 0),
                                        Objects.requireNonNullElse(ended.getReason(), "")))))
                .max(Comparator.comparing(Ended::at))
                .map(Ended::exit);
    }

    private Optional<PodCondition> condition(String type, String status) {
        return pod.getStatus().getConditions().stream()
                .filter(one -> type.equals(one.getType()) && status.equals(one.getStatus()))
                .findFirst();
    }

    private static String said(PodCondition condition) {
        return PodReader.said(condition.getReason(), condition.getMessage());
    }
}
