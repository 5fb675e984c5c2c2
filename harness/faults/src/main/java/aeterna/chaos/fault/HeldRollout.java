package aeterna.chaos.fault;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Completes a rollout that Kubernetes leaves to an operator. It resumes a paused Deployment, lowers a partition to zero, and deletes the
 * pods of an {@code OnDelete} workload one at a time.
 *
 * @param leastReady how many pods must be Ready while the others run; empty if all must be
 */
public record HeldRollout(Cluster cluster, ObjectId workload, Optional<Integer> leastReady) {
    /** Takes the next step if it is due. Returns what is pending, or empty if nothing is left for an operator to do. */
    public Optional<String> advance() {
        var live = cluster.objects().read(workload).orElse(null);
        // An operator that owns the workload replaces its pods itself.
        if (live == null
                || !isHeld(live)
                || !live.at("/metadata/ownerReferences").isEmpty()) {
            return Optional.empty();
        }
        if (live.at("/status/observedGeneration").asLong(0)
                < live.at("/metadata/generation").asLong(0)) {
            return pending("latest spec not yet observed");
        }
        if (workload.kind().equals("Deployment")) {
            var replicas = live.at("/spec/replicas").asInt(1);
            if (live.at("/status/updatedReplicas").asInt(0) >= replicas
                    && live.at("/status/replicas").asInt(0) <= replicas) {
                return Optional.empty();
            }
            live.withObject("spec").remove("paused");
            cluster.objects().put(live);
            return pending("resumed");
        }
        var pods = cluster.pods(workload.namespace(), Map.of()).stream()
                .filter(pod -> pod.owner().equals(workload.toString()))
                .toList();
        if (isOnDelete(live)) {
            return replaceNext(live, pods);
        }
        if (pods.stream().allMatch(pod -> isUpdated(pod, live))) {
            return Optional.empty();
        }
        live.withObject("/spec/updateStrategy/rollingUpdate").put("partition", 0);
        cluster.objects().put(live);
        return pending("partition lowered");
    }

    private static boolean isHeld(ObjectNode live) {
        return live.at("/spec/paused").asBoolean(false)
                || isOnDelete(live)
                || live.at("/spec/updateStrategy/rollingUpdate/partition").asInt(0) > 0;
    }

    private static boolean isOnDelete(ObjectNode live) {
        return live.at("/spec/updateStrategy/type").asString("").equals("OnDelete");
    }

    /** Pods that serve nothing go first, and then the highest ordinal, as in a rolling update. */
    private Optional<String> replaceNext(ObjectNode live, List<PodStatus> pods) {
        var outdated = pods.stream().filter(pod -> !isUpdated(pod, live)).toList();
        var next = outdated.stream()
                .max(Comparator.comparing((PodStatus pod) -> !pod.ready())
                        .thenComparing(pod -> pod.name().length())
                        .thenComparing(PodStatus::name));
        if (next.isPresent() && mayDelete(next.get(), live, pods)) {
            cluster.deletePod(
                    workload.namespace(), next.get().name(), next.get().uid(), Optional.empty());
        }
        return next.flatMap(pod -> pending(outdated.size() + " of " + wanted(live) + " pods not yet replaced"));
    }

    private boolean mayDelete(PodStatus next, ObjectNode live, List<PodStatus> pods) {
        if (pods.stream().anyMatch(PodStatus::terminating)) {
            return false;
        }
        if (!next.ready() && leastReady.isEmpty()) {
            return true;
        }
        var ready = pods.stream().filter(PodStatus::ready).count();
        // The status has the pods that have been Ready for minReadySeconds.
        var available = live.at(isStatefulSet() ? "/status/availableReplicas" : "/status/numberAvailable")
                .asInt(0);
        return pods.size() == wanted(live)
                && pods.stream().allMatch(pod -> pod.ready() || pod.runsUnready() || !isUpdated(pod, live))
                && (!next.ready() || Math.min(ready, available) >= leastReady.orElse(wanted(live)));
    }

    private int wanted(ObjectNode live) {
        return live.at(isStatefulSet() ? "/spec/replicas" : "/status/desiredNumberScheduled")
                .asInt(1);
    }

    /** The status cannot tell: with OnDelete, the current revision of a StatefulSet may never advance. */
    private boolean isUpdated(PodStatus pod, ObjectNode live) {
        return isStatefulSet()
                ? pod.revision().equals(live.at("/status/updateRevision").asString(""))
                : live.at("/metadata/annotations/deprecated.daemonset.template.generation")
                        .asString("")
                        .equals(pod.labels().get("pod-template-generation"));
    }

    private boolean isStatefulSet() {
        return workload.kind().equals("StatefulSet");
    }

    private Optional<String> pending(String why) {
        return Optional.of(workload + ": " + why);
    }
}
