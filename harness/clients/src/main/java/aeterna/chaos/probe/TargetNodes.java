package aeterna.chaos.probe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Zone;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The nodes that host possible targets. Probe pods avoid them, because they are placed before a target is chosen and a node fault would hit
 * them too.
 *
 * @param namespace the stack's; empty for none
 */
record TargetNodes(Cluster cluster, String namespace) {
    static final String HOST = "kubernetes.io/hostname";

    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    Set<String> now() {
        return namespace.isEmpty()
                ? Set.of()
                : cluster.pods(namespace, Map.of()).stream()
                        .filter(PodStatus::isReschedulable)
                        .map(PodStatus::node)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Their host names, or none if the remaining nodes cannot host the probe pods in separate zones. */
    List<String> avoidable() {
        var taken = now();
        if (taken.isEmpty()) {
            return List.of();
        }
        var open = cluster.nodes().stream()
                .filter(node -> !node.labels().containsKey(CONTROL_PLANE))
                .toList();
        var free = open.stream()
                .filter(node -> node.ready() && !node.cordoned() && !taken.contains(node.name()))
                .toList();
        return free.size() >= ProbeJob.PODS && zones(free) >= Math.min(ProbeJob.PODS, zones(open))
                ? open.stream()
                        .filter(node -> taken.contains(node.name()))
                        .map(node -> node.labels().getOrDefault(HOST, node.name()))
                        .toList()
                : List.of();
    }

    private static long zones(Collection<NodeStatus> nodes) {
        return nodes.stream()
                .flatMap(node -> node.labels().entrySet().stream())
                .filter(label -> label.getKey().equals(Zone.LABEL))
                .map(Map.Entry::getValue)
                .distinct()
                .count();
    }
}
