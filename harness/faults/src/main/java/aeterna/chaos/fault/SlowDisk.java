package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PodDisks;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Makes each write to a pod's PersistentVolume wait for up to the delay. Reads are not delayed.
 *
 * @param path the mount path; empty for the pod's only volume
 */
public record SlowDisk(Target target, Optional<String> path, Duration delay) implements HeldFault {
    /** To freeze a file system takes some milliseconds by itself. */
    private static final Duration SHORTEST = Duration.ofMillis(50);

    /** The witness waits for three delayed writes, and one look has a time limit. */
    private static final Duration LONGEST = Duration.ofSeconds(2);

    public SlowDisk {
        if (delay.compareTo(SHORTEST) < 0 || delay.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "the delay of a disk must be from 50 ms to 2 s; for a longer one, use stall-disk");
        }
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.VOLUMES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var disks = PodDisks.of(testbed, target, path, random);
        var effect = "writes take " + Words.of(delay.dividedBy(2)) + " or more";
        return new PreparedAct(
                disks.planned(),
                () -> disks.sight(testbed.disks().delayedWrites(delay), effect),
                () -> disks.disks().forEach(disk -> testbed.disks().slow(disk, delay)));
    }

    @Override
    public String toString() {
        return "delay the writes to the volume " + path.map(at -> at + " ").orElse("") + "of " + target + " by "
                + Words.of(delay);
    }
}
