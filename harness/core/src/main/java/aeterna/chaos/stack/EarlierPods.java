package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.WorkloadKinds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deals with the failing pods of an earlier deployment, which say nothing about this one. */
final class EarlierPods {
    private static final String REVISION = "deployment.kubernetes.io/revision";

    private final Cluster cluster;
    private final Set<String> existing = new HashSet<>();
    private final Set<String> restarting = new HashSet<>();

    /** By name, so that a StatefulSet's pod is replaced at most once. */
    private final Set<String> replaced = new HashSet<>();

    /** Notes the pods that exist now. */
    EarlierPods(Cluster cluster, List<String> namespaces) {
        this.cluster = cluster;
        namespaces.stream()
                .flatMap(namespace -> cluster.startups(namespace).stream())
                .forEach(pod -> {
                    existing.add(pod.status().uid());
                    if (pod.containers().stream()
                            .anyMatch(container -> container.restarts() >= 2 || container.pullFailed())) {
                        restarting.add(pod.status().uid());
                    }
                });
    }

    /** Whether the pod existed before the wait began. */
    boolean existed(PodStatus pod) {
        return existing.contains(pod.uid());
    }

    /** Whether the pod had restarted repeatedly or failed to pull an image before the wait began. */
    boolean wasRestarting(PodStatus pod) {
        return restarting.contains(pod.uid());
    }

    /** Whether the pod belongs to a ReplicaSet that its Deployment is replacing. */
    boolean superseded(PodStatus pod) {
        if (!pod.owner().startsWith("ReplicaSet/")) {
            return false;
        }
        var own = revision("ReplicaSet", pod.namespace(), pod.owner().substring("ReplicaSet/".length()));
        var current = revision("Deployment", pod.namespace(), pod.controller());
        return own.isPresent() && current.isPresent() && !own.equals(current);
    }

    private Optional<String> revision(String kind, String namespace, String name) {
        return cluster.manifest("apps/v1", kind, namespace, name)
                .flatMap(live -> live.textAt("metadata", "annotations", REVISION));
    }

    /**
     * Deletes a failing pod that would not try the current deployment soon. A StatefulSet never updates a pod that is not Ready, and the
     * kubelet waits up to five minutes between attempts.
     *
     * @return whether the pod was deleted
     */
    boolean replace(Obstacle obstacle) {
        var pod = obstacle.pod().status();
        if (!existed(pod)
                || obstacle.retrying()
                || !WorkloadKinds.ALL.contains(pod.controllerKind())
                || replaced.contains(pod.id())) {
            return false;
        }
        if (!wasRestarting(pod) && !outdatedMember(pod)) {
            return false;
        }
        cluster.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.empty());
        replaced.add(pod.id());
        return true;
    }

    private boolean outdatedMember(PodStatus pod) {
        return pod.controllerKind().equals("StatefulSet")
                && cluster.manifest("apps/v1", "StatefulSet", pod.namespace(), pod.controller())
                        .flatMap(set -> set.textAt("status", "updateRevision"))
                        .filter(revision -> !revision.equals(pod.labels().get("controller-revision-hash")))
                        .isPresent();
    }
}
