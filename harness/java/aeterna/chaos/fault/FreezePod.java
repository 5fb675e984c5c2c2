package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.HangingProcesses;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Target;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Suspends all processes of a pod, including exec probes that start later. They keep their memory and connections. The kubelet can still
 * kill them, which ends the fault.
 */
public final class FreezePod implements HeldFault {
    private final Target target;

    private FreezePod(Target target) {
        this.target = target;
    }

    /** Freezes the target pods. */
    public static FreezePod of(Target target) {
        return new FreezePod(target);
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.POD_PROCESSES);
    }

    @Override
    public Optional<Floor> floor() {
        return target.floor(FailureMode.HUNG);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator chance) {
        return HangingProcesses.of(testbed, target, chance, "");
    }

    @Override
    public String toString() {
        return "freeze the containers of " + target;
    }
}
