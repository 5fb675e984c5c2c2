package aeterna.chaos.plan;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.stack.ComponentStack;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks that the owners of an experiment's targets have all their pods. The stack's own checks would not miss a pod of a DaemonSet or a
 * custom resource, or one in another namespace, so a pod that never came back would count as fully redundant.
 */
public final class TargetHealth implements SteadyCheck {
    private static final Set<String> WITH_ROLLOUT = Set.of("Deployment", "StatefulSet");

    private final Cluster cluster;
    private final Map<PodOwner, Long> wanted;

    /** A bare pod is its own owner. */
    private record PodOwner(String namespace, String kind, String name) {
        static PodOwner of(PodStatus pod) {
            var kind = pod.owner().replaceFirst("/.*", "").replace("ReplicaSet", "Deployment");
            return new PodOwner(pod.namespace(), kind, kind.isEmpty() ? pod.name() : pod.controller());
        }
    }

    private TargetHealth(Cluster cluster, Map<PodOwner, Long> wanted) {
        this.cluster = cluster;
        this.wanted = wanted;
    }

    /**
     * Counts the Ready pods now, before any fault, and at least the targets. The result creates the check for a later experiment's stack,
     * because a repair may replace the testbed. It creates none if the stack's own checks cover all the targets.
     *
     * @param checked the workloads that those checks cover
     */
    public static Function<ComponentStack, List<SteadyCheck>> of(
            ComponentStack now, List<String> checked, Collection<PodStatus> targets) {
        var wanted = new LinkedHashMap<PodOwner, Long>();
        targets.stream()
                .map(PodOwner::of)
                .distinct()
                .filter(owner -> !owner.kind().equals("Job"))
                .filter(owner -> !owner.namespace().equals(now.namespace())
                        || !WITH_ROLLOUT.contains(owner.kind())
                        || !checked.contains(owner.name()))
                .forEach(owner -> {
                    var targeted = targets.stream()
                            .filter(pod -> PodOwner.of(pod).equals(owner))
                            .map(PodStatus::id)
                            .distinct()
                            .count();
                    wanted.put(
                            owner,
                            Math.max(targeted, ready(now.settings().testbed().cluster(), owner)));
                });
        return stack -> wanted.isEmpty()
                ? List.of()
                : List.of(new TargetHealth(stack.settings().testbed().cluster(), wanted));
    }

    /** The check for a default fault, which hits a custom resource's pods as leaders, or if the stack has no workload of its own. */
    public static Function<ComponentStack, List<SteadyCheck>> ofOperatorPods(OwnStack now) {
        return of(
                now,
                now.controllers(),
                now.settings().testbed().cluster().pods(now.namespace(), Map.of()).stream()
                        .filter(pod -> pod.ready() && !pod.terminating() && pod.isReschedulable())
                        .filter(pod -> now.controllers().isEmpty()
                                || !WITH_ROLLOUT.contains(PodOwner.of(pod).kind()))
                        .toList());
    }

    private static long ready(Cluster cluster, PodOwner owner) {
        return cluster.pods(owner.namespace(), Map.of()).stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .filter(pod -> PodOwner.of(pod).equals(owner))
                .count();
    }

    @Override
    public Look look() {
        List<String> missing = wanted.keySet().stream()
                .flatMap(owner -> missing(owner).stream())
                .toList();
        return new Look(missing.isEmpty(), missing.isEmpty() ? "all pods ready" : String.join("; ", missing));
    }

    /** An autoscaler may change the size of a Deployment or StatefulSet, so their own status counts. */
    private Optional<String> missing(PodOwner owner) {
        var rollout = WITH_ROLLOUT.contains(owner.kind())
                ? cluster.rollouts(owner.namespace()).stream()
                        .filter(one ->
                                one.kind().equals(owner.kind()) && one.name().equals(owner.name()))
                        .findFirst()
                : Optional.<Rollout>empty();
        if (rollout.isPresent()) {
            return rollout.filter(one -> !one.complete()).map(one -> owner.namespace() + "/" + one);
        }
        // The count at the start is too low if the DaemonSet was still starting.
        var daemons = Optional.of(owner)
                .filter(one -> one.kind().equals("DaemonSet"))
                .flatMap(one -> cluster.daemonSet(one.namespace(), one.name()))
                .filter(one -> !one.observed() || one.ready() < one.wanted());
        if (daemons.isPresent()) {
            return daemons.map(one -> owner.namespace() + "/" + one);
        }
        var ready = ready(cluster, owner);
        return ready >= wanted.get(owner)
                ? Optional.empty()
                : Optional.of(
                        owner.namespace() + "/" + owner.name() + ": " + ready + " of " + wanted.get(owner) + " ready");
    }

    @Override
    public String toString() {
        return "the targeted workloads have all their pods";
    }
}
