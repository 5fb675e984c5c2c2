package aeterna.chaos.cluster.state;

import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The rollout status of a Deployment, StatefulSet or DaemonSet.
 *
 * @param wanted the desired replicas
 * @param existing the current replicas, including surge pods
 * @param updated the replicas with the latest template
 * @param observed whether the controller has observed the latest generation; until then the counts are stale
 * @param labels the selector's {@code matchLabels}, which may match other pods too
 */
public record Rollout(
        String kind,
        String name,
        int wanted,
        int existing,
        int updated,
        int ready,
        boolean observed,
        Map<String, String> labels) {
    public Rollout {
        labels = Map.copyOf(labels);
    }

    public Rollout(String kind, String name, int wanted, int existing, int updated, int ready, boolean observed) {
        this(kind, name, wanted, existing, updated, ready, observed, Map.of());
    }

    public static Rollout of(Deployment object) {
        var status = object.getStatus();
        return new Rollout(
                "Deployment",
                object.getMetadata().getName(),
                number(object.getSpec().getReplicas(), 1),
                number(status.getReplicas(), 0),
                number(status.getUpdatedReplicas(), 0),
                number(status.getReadyReplicas(), 0),
                observed(status.getObservedGeneration(), object.getMetadata().getGeneration()),
                labels(object.getSpec().getSelector()));
    }

    /** Compares the revisions, because {@code updatedReplicas} can be zero after a completed update. */
    public static Rollout of(StatefulSet object) {
        var status = object.getStatus();
        return new Rollout(
                "StatefulSet",
                object.getMetadata().getName(),
                number(object.getSpec().getReplicas(), 1),
                number(status.getReplicas(), 0),
                Objects.equals(status.getCurrentRevision(), status.getUpdateRevision())
                        ? number(status.getReplicas(), 0)
                        : number(status.getUpdatedReplicas(), 0),
                number(status.getReadyReplicas(), 0),
                observed(status.getObservedGeneration(), object.getMetadata().getGeneration()),
                labels(object.getSpec().getSelector()));
    }

    /** A DaemonSet's status counts nodes, so a surge pod is not among the existing ones. */
    public static Rollout ofDaemonSet(String name, Yaml object) {
        return new Rollout(
                "DaemonSet",
                name,
                object.numberAt("status", "desiredNumberScheduled").orElse(0),
                object.numberAt("status", "currentNumberScheduled").orElse(0),
                object.numberAt("status", "updatedNumberScheduled").orElse(0),
                object.numberAt("status", "numberReady").orElse(0),
                object.numberAt("status", "observedGeneration").orElse(0)
                        >= object.numberAt("metadata", "generation").orElse(1));
    }

    private static Map<String, String> labels(LabelSelector selector) {
        return Optional.ofNullable(selector).map(LabelSelector::getMatchLabels).orElse(Map.of());
    }

    private static int number(Integer value, int otherwise) {
        return Objects.requireNonNullElse(value, otherwise);
    }

    private static boolean observed(Long seen, Long newest) {
        return seen != null && seen >= newest;
    }

    /** Whether all desired pods are updated and Ready, with no surplus pods. */
    public boolean complete() {
        return observed && existing == wanted && updated == wanted && ready == wanted;
    }

    /** Whether all desired pods are updated and running, and at least that many of them are Ready. */
    public boolean runsWith(int leastReady, List<PodStatus> pods) {
        var running = pods.stream()
                .filter(pod ->
                        pod.controller().equals(name) && !pod.terminating() && (pod.ready() || pod.runsUnready()))
                .toList();
        return observed
                && updated == wanted
                && running.size() == wanted
                && running.stream().filter(PodStatus::ready).count() >= leastReady;
    }

    @Override
    public String toString() {
        return name + ": " + ready + " of " + wanted + " ready"
                + (updated == wanted ? "" : ", " + updated + " updated")
                + (existing == wanted ? "" : ", " + existing + " exist")
                + (observed ? "" : ", latest spec not yet observed");
    }
}
