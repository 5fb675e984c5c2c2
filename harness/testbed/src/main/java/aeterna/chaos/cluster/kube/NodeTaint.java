package aeterna.chaos.cluster.kube;

import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The taint with which the harness keeps new pods off a node. */
final class NodeTaint {
    private static final String KEY = "aeterna.chaos/moving-pods";

    private NodeTaint() {}

    static void set(KubernetesClient client, String name, boolean tainted) {
        // Without unlock, each status update of the kubelet would be a conflict.
        client.nodes().withName(name).unlock().edit(node -> {
            var taints = node.getSpec().getTaints();
            taints.removeIf(taint -> KEY.equals(taint.getKey()));
            if (tainted) {
                taints.add(
                        new TaintBuilder().withKey(KEY).withEffect("NoSchedule").build());
            }
            return node;
        });
    }
}
