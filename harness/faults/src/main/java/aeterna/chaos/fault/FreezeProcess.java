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
 * Suspends one program in a pod, with its child processes. They keep their memory and connections. Other processes in the pod keep
 * running, such as a supervisor that answers the kubelet's probes.
 */
@API(status = STABLE)
public final class FreezeProcess extends TargetedFault implements HeldFault {
    private final String program;

    private FreezeProcess(Target target, String program) {
        super(target, FailureMode.HUNG_INSIDE, Capability.POD_PROCESSES);
        this.program = program;
    }

    /**
     * Freezes a program in each target pod.
     *
     * @param program the process name as {@code ps} shows it, such as {@code postgres}
     */
    public static FreezeProcess of(Target target, String program) {
        return new FreezeProcess(target, program);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        return HangingProcesses.of(testbed, target, random, program);
    }

    @Override
    public String toString() {
        return "freeze the process " + program + " in " + target;
    }
}
