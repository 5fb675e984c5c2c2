package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PowerLoss;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Powers off a node, or every node of a zone. Its PersistentVolumes lose every write that was not synced. Rollback
 * powers it on.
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
        return new PowerLoss(testbed, target, target.resolve(random)).prepare(this);
    }

    @Override
    public String toString() {
        return "power off " + target;
    }
}
