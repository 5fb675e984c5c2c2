package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PodDisks;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Blocks every write to a pod's PersistentVolume, like a disk that hangs. Reads continue. A process that waits for the volume cannot be
 * killed until the fault is removed.
 */
@API(status = STABLE)
public final class StallDisk extends TargetedFault implements HeldFault {
    private final Optional<String> path;

    private StallDisk(Target target, Optional<String> path) {
        super(target, Capability.VOLUMES);
        this.path = path;
    }

    /** Stalls the only volume of each target pod. */
    public static StallDisk of(Target target) {
        return new StallDisk(target, Optional.empty());
    }

    /**
     * Stalls one volume of each target pod.
     *
     * @param path the mount path of the volume in the pod
     */
    public static StallDisk of(Target target, String path) {
        return new StallDisk(target, Optional.of(path));
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var disks = PodDisks.of(testbed, target, path, random);
        return new PreparedAct(
                disks.planned(),
                () -> disks.sight(testbed.disks().blockedWrites(), "a write blocks"),
                () -> disks.disks().forEach(testbed.disks()::stall));
    }

    @Override
    public String toString() {
        return "stall the volume " + path.map(at -> at + " ").orElse("") + "of " + target;
    }
}
