package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NodeFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.SilenceWitness;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Powers off a node, or every node of a zone. Rollback powers it on. The host keeps its page cache, so unsynced writes survive: this
 * fault does not test durability. {@link PowerCut} does.
 */
@API(status = STABLE)
public final class PowerOffNode extends NodeOutage {
    private PowerOffNode(Target target) {
        super(target, FailureMode.SILENT, Capability.MACHINE_POWER, Capability.POD_PROCESSES);
    }

    /** Powers off the target node, all nodes of the target zone, or the nodes of the target pods. */
    public static PowerOffNode of(Target target) {
        return new PowerOffNode(target);
    }

    /**
     * Lets the nodes' pods receive requests without answering them, for four seconds before the power fails. A caller without a socket
     * timeout or TCP keepalive then waits for ever. The run is VOID if no request was in flight.
     */
    public HeldFault withRequestsInFlight() {
        return new RequestsInFlight(this);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var off = NodeFault.aim(
                this, testbed, nodes, new Undo.PowerOn(nodes), testbed.machines()::powerOff, PowerOffNode::off);
        return SilenceWitness.around(off, testbed, nodes);
    }

    /** A node is off if the host kernel lists none of its processes. */
    static NodeFault.NodesAffected off(Testbed testbed) {
        var off = testbed.podProcesses().look().entrySet().stream()
                .filter(node -> node.getValue().all().processes() == 0)
                .map(Map.Entry::getKey)
                .toList();
        return new NodeFault.NodesAffected(off, "nodes without any process: " + BlastRadiusCheck.some(off));
    }

    @Override
    public String toString() {
        return "power off " + target + " (the host's page cache survives)";
    }
}
