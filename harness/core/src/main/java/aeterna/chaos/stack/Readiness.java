package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.SteadyCheck.Look;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A snapshot of the stack's pods and rollouts.
 *
 * @param rollouts by name
 * @param pods all pods except those that have succeeded
 * @param known the known issues, which may allow unschedulable pods
 * @param leastReady the workloads that are healthy with fewer Ready pods than replicas
 */
public record Readiness(
        Map<String, Rollout> rollouts, List<PodStatus> pods, ExpectedIssues known, Map<String, Integer> leastReady) {
    public static Readiness take(Cluster cluster, String namespace, ExpectedIssues known) {
        return take(cluster, namespace, known, () -> cluster.pods(namespace, Map.of()));
    }

    /** The same with the pods of the watch, if there is one. The rollouts are listed, so a watch that lags hides no unready replica. */
    static Readiness watched(Cluster cluster, String namespace, ExpectedIssues known) {
        return take(cluster, namespace, known, () -> cluster.recentPods(namespace, Map.of()));
    }

    private static Readiness take(
            Cluster cluster, String namespace, ExpectedIssues known, Supplier<List<PodStatus>> pods) {
        return new Readiness(
                cluster.rollouts(namespace).stream()
                        .collect(Collectors.toMap(
                                Rollout::name, Function.identity(), (one, other) -> one, TreeMap::new)),
                pods.get().stream()
                        .filter(pod -> !pod.phase().equals("Succeeded"))
                        .toList(),
                known,
                Map.of());
    }

    /** The same snapshot, with the standbys that those components declare. */
    Readiness of(List<Component> components) {
        var least = new HashMap<String, Integer>();
        components.stream()
                .filter(HasInstallation.class::isInstance)
                .flatMap(component -> ((HasInstallation) component).installation().stream())
                .forEach(installation -> least.putAll(installation.leastReady()));
        return new Readiness(rollouts, pods, known, least);
    }

    private boolean hasEnoughReady(String workload) {
        return leastReady.containsKey(workload)
                && rollouts.containsKey(workload)
                && rollouts.get(workload).runsWith(leastReady.get(workload), pods);
    }

    /** How a stack file allows a pod that runs and is not Ready; empty if there is no such pod. */
    String standbyAdvice() {
        return awaited().stream()
                .filter(pod -> pod.runsUnready() && rollouts.containsKey(pod.controller()))
                .findFirst()
                .map(pod -> {
                    var rollout = rollouts.get(pod.controller());
                    return rollout.ready() > 0
                            ? " If its standbys are never Ready, add readyPods: {" + rollout.name() + ": "
                                    + rollout.ready() + "} to the stack file."
                            : " If its pods need a command first, add waitFor: {" + rollout.kind() + "/"
                                    + rollout.name() + ": Running} to the entry, and a 'run' entry after it.";
                })
                .orElse("");
    }

    /** Whether one component is rolled out, and all of its pods are Ready. */
    Look look(Component component) {
        return missing(List.of(component))
                .orElseGet(() -> complete(
                        rollouts.values().stream()
                                .filter(rollout -> component.controllers().contains(rollout.name()))
                                .toList(),
                        pods.stream()
                                .filter(pod -> component.controllers().contains(pod.controller()))
                                .toList()));
    }

    /** Whether everything in the namespace is rolled out, and no pod is starting or terminating. */
    Look look(List<Component> components) {
        return missing(components).orElseGet(() -> complete(rollouts.values(), pods));
    }

    private Optional<Look> missing(List<Component> components) {
        return components.stream()
                .flatMap(component -> component.controllers().stream())
                .filter(workload -> !rollouts.containsKey(workload))
                .findFirst()
                .map(workload -> new Look(false, workload + " is not deployed"));
    }

    private Look complete(Collection<Rollout> rollouts, List<PodStatus> pods) {
        var pending = new ArrayList<String>();
        rollouts.stream()
                .filter(rollout ->
                        !rollout.complete() && !completeExceptUnschedulable(rollout) && !hasEnoughReady(rollout.name()))
                .map(Rollout::toString)
                .forEach(pending::add);
        pods.stream()
                .filter(pod -> unready(pod) && !isAllowed(pod))
                .map(Readiness::describe)
                .forEach(pending::add);
        var ready = pods.stream().filter(pod -> !unready(pod)).count();
        return pending.isEmpty()
                ? new Look(
                        true,
                        ready + (ready == 1 ? " pod" : " pods") + " ready"
                                + (ready == pods.size()
                                        ? ""
                                        : ", " + (pods.size() - ready)
                                                + (leastReady.isEmpty() ? " unschedulable" : " on standby")))
                : new Look(false, String.join("; ", pending));
    }

    /** Whether the rollout lacks only pods that are known to be unschedulable. */
    private boolean completeExceptUnschedulable(Rollout rollout) {
        var unschedulable = pods.stream()
                .filter(pod -> pod.controller().equals(rollout.name()) && isKnown(pod))
                .count();
        return unschedulable > 0
                && rollout.observed()
                && rollout.existing() == rollout.wanted()
                && rollout.updated() == rollout.wanted()
                && rollout.ready() + unschedulable == rollout.wanted();
    }

    private boolean isAllowed(PodStatus pod) {
        return isKnown(pod) || (pod.runsUnready() && hasEnoughReady(pod.controller()));
    }

    private boolean isKnown(PodStatus pod) {
        return unschedulable(pod) && known.has(Issue.Kind.PENDING, pod.controller());
    }

    private static boolean unschedulable(PodStatus pod) {
        return pod.node().isEmpty() && pod.notReadyReason().startsWith("Unschedulable") && !pod.terminating();
    }

    /** One finding for each unschedulable pod, with the scheduler's message. */
    public List<Issue> unschedulable() {
        return pods.stream()
                .filter(Readiness::unschedulable)
                .map(pod -> new Issue(
                        Issue.Kind.PENDING,
                        pod.controller().isEmpty() ? pod.name() : pod.controller(),
                        pod.name() + ": " + pod.notReadyReason().replaceFirst("^Unschedulable: ", "")))
                .toList();
    }

    /** The number of pods with these labels that are Ready and not terminating. */
    public long ready(Map<String, String> labels) {
        return pods.stream()
                .filter(pod -> !unready(pod) && pod.labels().entrySet().containsAll(labels.entrySet()))
                .count();
    }

    /** The pods that are not Ready, or are terminating. */
    List<PodStatus> unready() {
        return pods.stream().filter(Readiness::unready).toList();
    }

    /** The unready pods that no known issue allows. */
    List<PodStatus> awaited() {
        return unready().stream().filter(pod -> !isAllowed(pod)).toList();
    }

    private static boolean unready(PodStatus pod) {
        return !pod.ready() || pod.terminating();
    }

    /** Describes why a pod is not Ready. */
    static String describe(PodStatus pod) {
        var state = pod.terminating() ? "is terminating" : pod.node().isEmpty() ? "is not scheduled" : "is not ready";
        return pod.name() + " " + state + (pod.notReadyReason().isEmpty() ? "" : " (" + pod.notReadyReason() + ")");
    }
}
