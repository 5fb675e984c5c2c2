package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.HangingProcesses;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Suspends all processes of a pod, including exec probes that start later. They keep their memory and connections. The kubelet can still
 * kill them, which ends the fault.
 */
@API(status = STABLE)
public final class FreezePod extends TargetedFault implements HeldFault {
    private FreezePod(Target target) {
        super(target, FailureMode.HUNG, Capability.POD_PROCESSES);
    }

    /** Freezes the target pods. */
    public static FreezePod of(Target target) {
        return new FreezePod(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        return HangingProcesses.of(testbed, target, random, "");
    }

    @Override
    public String toString() {
        return "freeze the containers of " + target;
    }
}
