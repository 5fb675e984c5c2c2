package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One machine of a {@link Topology}.
 *
 * @param name the Kubernetes node name, such as {@code node-1}
 * @param role what the machine is for
 * @param labels Kubernetes labels it registers with, the zone's among them
 * @param taints Kubernetes taints it registers with, as {@code key=value:Effect}
 */
@API(status = STABLE)
public record Node(String name, NodeRole role, Map<String, String> labels, List<String> taints) {
    public Node {
        labels = Map.copyOf(labels);
        taints = List.copyOf(taints);
    }

    /** What a machine is for. */
    public enum NodeRole {
        /** Runs the API server and stands in for the load balancer. It is in no zone, and node faults never target it. */
        CONTROL_PLANE,
        /** Runs the stack. Faults may target it. */
        WORKER
    }

    /** The zone it is in; empty for a node outside every zone. */
    public Optional<Zone> zone() {
        return Optional.ofNullable(labels.get(Zone.LABEL)).map(Zone::new);
    }
}
