package aeterna.chaos.cluster.state;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.Objects;

/**
 * The status of a HorizontalPodAutoscaler.
 *
 * @param scaling its ScalingActive condition: whether it has metrics
 * @param reason that condition's reason, such as {@code FailedGetResourceMetric}; empty before the first sync
 */
public record Autoscaler(String name, int current, int desired, boolean scaling, String reason) {
    public static Autoscaler of(HorizontalPodAutoscaler object) {
        var name = object.getMetadata().getName();
        var status = object.getStatus();
        if (status == null) {
            return new Autoscaler(name, 0, 0, false, "");
        }
        var active = status.getConditions().stream()
                .filter(condition -> condition.getType().equals("ScalingActive"))
                .findFirst();
        return new Autoscaler(
                name,
                Objects.requireNonNullElse(status.getCurrentReplicas(), 0),
                Objects.requireNonNullElse(status.getDesiredReplicas(), 0),
                active.filter(condition -> condition.getStatus().equals("True")).isPresent(),
                active.map(condition -> Objects.requireNonNullElse(condition.getReason(), ""))
                        .orElse(""));
    }
}
