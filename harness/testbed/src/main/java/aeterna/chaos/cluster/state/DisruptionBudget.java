package aeterna.chaos.cluster.state;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Map;
import java.util.Objects;

/**
 * The status of a PodDisruptionBudget.
 *
 * @param allowed {@code disruptionsAllowed}
 * @param healthy {@code currentHealthy}
 * @param wanted {@code desiredHealthy}
 * @param pods {@code expectedPods}
 * @param labels the selector's {@code matchLabels}
 * @param observed whether the controller has observed the latest generation
 */
public record DisruptionBudget(
        String name, int allowed, int healthy, int wanted, int pods, Map<String, String> labels, boolean observed) {
    public DisruptionBudget {
        labels = Map.copyOf(labels);
    }

    /** Ignores the selector's {@code matchExpressions}. */
    public static DisruptionBudget of(PodDisruptionBudget object) {
        var status = object.getStatus();
        var seen = status.getObservedGeneration();
        return new DisruptionBudget(
                object.getMetadata().getName(),
                Objects.requireNonNullElse(status.getDisruptionsAllowed(), 0),
                Objects.requireNonNullElse(status.getCurrentHealthy(), 0),
                Objects.requireNonNullElse(status.getDesiredHealthy(), 0),
                Objects.requireNonNullElse(status.getExpectedPods(), 0),
                Objects.requireNonNullElse(object.getSpec().getSelector().getMatchLabels(), Map.of()),
                seen != null && seen >= object.getMetadata().getGeneration());
    }
}
