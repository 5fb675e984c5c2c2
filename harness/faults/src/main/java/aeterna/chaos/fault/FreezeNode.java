package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NodeFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Suspends all processes of a node, or of every node of a zone. They keep their memory and connections. The kernel keeps running, so it
 * accepts connections that are never answered.
 */
@API(status = STABLE)
public final class FreezeNode extends NodeOutage {
    private FreezeNode(Target target) {
        super(target, FailureMode.FROZEN, Capability.MACHINE_FREEZE, Capability.POD_PROCESSES);
    }

    /** Freezes the target node, all nodes of the target zone, or the nodes of the target pods. */
    public static FreezeNode of(Target target) {
        return new FreezeNode(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        return NodeFault.aim(
                this, testbed, nodes, new Undo.Thaw(nodes), testbed.machines()::freeze, FreezeNode::frozen);
    }

    /** Reads the state of each node's processes from the host kernel. */
    private static NodeFault.NodesAffected frozen(Testbed testbed) {
        var frozen = testbed.podProcesses().look().entrySet().stream()
                .filter(node -> node.getValue().all().frozen())
                .map(Map.Entry::getKey)
                .toList();
        return new NodeFault.NodesAffected(frozen, "nodes with all processes frozen: " + BlastRadiusCheck.some(frozen));
    }

    @Override
    public String toString() {
        return "freeze " + target;
    }
}
