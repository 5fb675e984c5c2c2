package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides which pods of an existing cluster may be disrupted. Nothing is cached: every rule is checked again for each pod.
 *
 * @param namespace the only one whose pods may be hit
 */
record TargetPolicy(ExistingClusterApi api, String namespace) {
    /** The namespace's opt-in label. The harness never sets it. */
    static final String ALLOWED = "aeterna.chaos/allowed";

    /** At most a third of a workload's pods may be unavailable, but always at least one. */
    private static final int OF = 3;

    /** Throws unless the namespace currently allows faults. */
    void requireAllowed() {
        if (namespace.startsWith("kube-") || namespace.equals(Mark.NAMESPACE)) {
            throw new Problem(
                    "faults never target the namespace " + namespace + ", regardless of its labels",
                    "Specify another namespace in the stack file.");
        }
        var labels = api.access()
                .labels(namespace)
                .orElseThrow(() -> new Problem(
                        "the namespace " + namespace + " does not exist",
                        "Specify an existing namespace in the stack file."));
        if (!"true".equals(labels.get(ALLOWED))) {
            throw new Problem(
                    "the namespace " + namespace + " has no label " + ALLOWED + "=true",
                    "Ask its owner to allow faults: kubectl label namespace " + namespace + " " + ALLOWED + "=true.");
        }
    }

    /**
     * The current state of the pod; empty if that UID is gone.
     *
     * @throws Problem if the pod is never an allowed target
     */
    Optional<PodStatus> victim(String where, String pod, String uid) {
        return victim(where, pod, uid, () -> api.cluster().pod(namespace, pod));
    }

    /** @param look finds the pod of that name */
    Optional<PodStatus> victim(String where, String pod, String uid, Supplier<Optional<PodStatus>> look) {
        if (!where.equals(namespace)) {
            throw new Problem(
                    where + "/" + pod + " is outside the namespace " + namespace
                            + ", the only one that faults may target",
                    "Nothing was changed.");
        }
        requireAllowed();
        var victim = look.get().filter(there -> there.uid().equals(uid)).filter(TargetPolicy::alive);
        if (victim.filter(there -> !there.isReschedulable()).isPresent()) {
            throw new Problem(
                    where + "/" + pod + " cannot be a target, because it would not be replaced on another node",
                    "Target a pod of a Deployment or StatefulSet.");
        }
        return victim;
    }

    /** Why disrupting the pod would leave too many of its workload unavailable; empty if it would not. */
    Optional<String> tooMany(PodStatus victim) {
        var rollout = api.cluster().rollouts(namespace).stream()
                .filter(one ->
                        one.name().equals(victim.controller()) && one.kind().equals(victim.controllerKind()))
                .findFirst();
        var labels = rollout.map(Rollout::labels).orElse(Map.of());
        var workload = api.cluster().pods(namespace, labels).stream()
                .filter(TargetPolicy::alive)
                .filter(pod -> pod.controller().equals(victim.controller())
                        && pod.controllerKind().equals(victim.controllerKind()))
                .filter(pod -> !pod.terminating())
                .toList();
        var wanted = rollout.map(Rollout::wanted).orElse(workload.size());
        var left = (int) workload.stream()
                .filter(pod -> pod.ready() && !pod.uid().equals(victim.uid()))
                .count();
        var most = Math.max(1, wanted / OF);
        return wanted - left <= most
                ? Optional.empty()
                : Optional.of("without " + victim.name() + ", " + (wanted - left) + " of " + wanted + " pods of "
                        + victim.controller() + " would be unavailable, and the limit is " + most);
    }

    private static boolean alive(PodStatus pod) {
        return !pod.phase().equals("Succeeded") && !pod.phase().equals("Failed");
    }
}
