package aeterna.chaos.cluster.state;

import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.PodState;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A pod as the API server sees it.
 *
 * @param node the node it is bound to; empty while pending
 * @param phase Pending, Running, Succeeded, Failed or Unknown
 * @param ready true when its Ready condition is True
 * @param terminating true once its deletion was requested
 * @param uid changes when the pod is recreated
 * @param restarts restarts of all its containers together
 * @param address its pod IP; empty when it has none
 * @param owner its controller, as {@code kind/name}; empty for a bare pod
 * @param notReadyReason why it is not Ready; empty if it is Ready or its status gives no reason
 * @param awaitsRestart whether a container has exited, and has not been started again yet
 * @param containers those that have started, including init containers
 */
public record PodStatus(
        String namespace,
        String name,
        String node,
        String phase,
        boolean ready,
        boolean terminating,
        String uid,
        int restarts,
        String address,
        Map<String, String> labels,
        String owner,
        String notReadyReason,
        PodState state,
        boolean awaitsRestart,
        List<StartedContainer> containers) {
    /** DaemonSet pods and static pods are bound to their nodes, and Job pods run once. */
    private static final Set<String> BOUND_OR_ONCE = Set.of("DaemonSet", "Node", "Job");

    public PodStatus {
        labels = Map.copyOf(labels);
    }

    /**
     * A container that runs or has run.
     *
     * @param image as in the pod's spec
     * @param imageId as the node reports it
     */
    public record StartedContainer(String name, String image, String imageId) {}

    /** A pod whose state is known only from its readiness. */
    public PodStatus(
            String namespace,
            String name,
            String node,
            String phase,
            boolean ready,
            boolean terminating,
            String uid,
            int restarts,
            String address,
            Map<String, String> labels,
            String owner,
            String notReadyReason) {
        this(
                namespace,
                name,
                node,
                phase,
                ready,
                terminating,
                uid,
                restarts,
                address,
                labels,
                owner,
                notReadyReason,
                PodState.of(
                        terminating
                                ? PodState.PodStep.TERMINATING
                                : ready ? PodState.PodStep.READY : PodState.PodStep.UNREADY),
                false,
                List.of());
    }

    /** The hash of its pod template; empty if its controller sets none. */
    public String revision() {
        return labels.getOrDefault("pod-template-hash", labels.getOrDefault("controller-revision-hash", ""));
    }

    /** The name of the Deployment or StatefulSet that it belongs to, or of another owner that replaces it; empty for a bare pod. */
    public String controller() {
        return PodOwners.controller(owner);
    }

    /** {@code namespace/name} of its {@link #controller}, or its own {@link #id} if it has none. */
    public String workload() {
        return PodOwners.workload(id(), owner);
    }

    /** Whether a controller replaces the pod on any schedulable node. */
    public boolean isReschedulable() {
        return !controllerKind().isEmpty() && !BOUND_OR_ONCE.contains(controllerKind());
    }

    /** The kind of its {@link #controller}. */
    public String controllerKind() {
        var kind = owner.replaceFirst("/.*", "");
        return kind.equals("ReplicaSet") ? "Deployment" : kind;
    }

    /** Whether only a readiness probe keeps it from being Ready. */
    public boolean runsUnready() {
        return state.step() == PodState.PodStep.UNREADY;
    }

    /** Whether a host, with or without a port, is this pod's IP address, its name, or one of its DNS names. */
    public boolean isAt(String host) {
        var bare = host.replaceFirst(":\\d+$", "");
        var label = bare.replaceFirst("\\..*", "");
        return label.equals(name)
                || bare.equals(name)
                || (!address.isEmpty()
                        && (host.equals(address) || bare.equals(address) || label.equals(address.replace('.', '-'))));
    }

    /** {@code namespace/name}. */
    public String id() {
        return namespace + "/" + name;
    }
}
