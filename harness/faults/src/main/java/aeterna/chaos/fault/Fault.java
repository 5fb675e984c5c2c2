package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * An immutable description of a fault: either a {@link OneShotFault} or a {@link HeldFault}. Reports show its {@code toString}, such as
 * {@code kill the PostgreSQL primary abruptly}.
 */
@API(status = STABLE)
public interface Fault {
    /**
     * The testbed capabilities that the injection needs. If one is missing, the run is VOID and the reason names it. Capabilities that
     * only the witness uses are not listed: without them, the witness uses weaker evidence and reports that.
     */
    @API(status = INTERNAL)
    Set<Capability> requires();

    /**
     * Resolves the target and prepares the injection and its witness. Changes nothing in the cluster.
     *
     * @param random the source of all random choices
     * @throws aeterna.chaos.model.Problem if the target does not exist, is ambiguous or is already faulty
     */
    @API(status = INTERNAL)
    PreparedFault prepare(Testbed testbed, RandomGenerator random);

    /** The minimum recovery time that the cluster's current timers allow; empty if unknown. Most faults ask their target. */
    @API(status = INTERNAL)
    default Optional<Floor> floor() {
        return Optional.empty();
    }

    /** The time that Kubernetes needs to detect the failed nodes; empty if no node stops responding. */
    @API(status = INTERNAL)
    default Optional<Floor> nodeDetection(Testbed testbed) {
        return Optional.empty();
    }

    /** How long the injection may take by its own settings, in addition to the experiment's timeout. */
    @API(status = INTERNAL)
    default Duration injectionTime(Testbed testbed) {
        return Duration.ZERO;
    }

    /** The host's CPUs that the fault itself uses while it is in place. The load leaves them free. */
    @API(status = INTERNAL)
    default double hostCpus() {
        return 0;
    }
}
