package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Freezes and isolates a node, or every node of a zone, as a hypervisor does for a snapshot or a migration. Nothing on the node runs or
 * responds, not even its kernel. Kernel timers do continue, so connections with unsent data may time out.
 */
@API(status = STABLE)
public final class PauseNode extends NodeOutage {
    private PauseNode(Target target) {
        super(
                target,
                FailureMode.SILENT,
                Capability.MACHINE_FREEZE,
                Capability.MACHINE_NETWORK,
                Capability.POD_PROCESSES,
                Capability.TRAFFIC);
    }

    /** Pauses the target node, all nodes of the target zone, or the nodes of the target pods. */
    public static PauseNode of(Target target) {
        return new PauseNode(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var chosen = new NetworkSide.Resolved(target, BlastRadius.of(List.of(), nodes, List.of()));
        return Together.of(IsolateNode.of(chosen), FreezeNode.of(chosen)).prepare(testbed, random);
    }

    @Override
    public String toString() {
        return "pause " + target + " (processes and network)";
    }
}
