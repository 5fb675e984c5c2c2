package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NodeFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Reachability;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Disconnects a node, or every node of a zone, from the network. An isolated node reaches no other node, even in its own zone. Its pods
 * keep running.
 */
@API(status = STABLE)
public final class IsolateNode extends NodeOutage {
    private IsolateNode(Target target) {
        super(target, FailureMode.SILENT, Capability.MACHINE_NETWORK, Capability.TRAFFIC);
    }

    /** Isolates the target node, all nodes of the target zone, or the nodes of the target pods. */
    public static IsolateNode of(Target target) {
        return new IsolateNode(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var matrix = Reachability.ofNodes(testbed);
        return NodeFault.aim(
                this,
                testbed,
                nodes,
                new Undo.Reconnect(nodes),
                testbed.machines()::cutOff,
                ignored -> unreachable(matrix));
    }

    /** A node is isolated if no other node can connect to it. */
    private static NodeFault.NodesAffected unreachable(Reachability matrix) {
        var contacts = matrix.look();
        var dark = Reachability.dark(contacts);
        var cutOff = matrix.points().keySet().stream()
                .filter(node -> matrix.points().keySet().stream()
                        .filter(other -> !other.equals(node))
                        .allMatch(other -> dark.contains(new Reachability.Route(other, node))))
                .collect(Collectors.toList());
        return new NodeFault.NodesAffected(
                cutOff,
                "nodes that no other node can reach: " + BlastRadiusCheck.some(cutOff) + "; " + dark.size() + " of "
                        + contacts.size() + " node-to-node connections fail");
    }

    @Override
    public String toString() {
        return "isolate " + target;
    }
}
