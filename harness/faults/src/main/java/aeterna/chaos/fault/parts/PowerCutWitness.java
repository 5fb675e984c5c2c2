package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.Disks.Canary;
import aeterna.chaos.model.Disk;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a power cut adds to a power-off: every volume is shut down, and has only its synced canary after the next boot. The fault does not
 * count as over before the canaries have shown that. Thread-safe.
 */
public final class PowerCutWitness {
    private final Disks disks;
    private final Set<Disk> volumes;

    /** A later cut of the same node replaces the testbed's canaries. */
    private final Map<Disk, Canary> canaries = new HashMap<>();

    private List<Disk> shutDown = List.of();
    private boolean injected;

    public PowerCutWitness(Disks disks, List<Disk> volumes) {
        this.disks = disks;
        this.volumes = new LinkedHashSet<>(volumes);
    }

    /** Injects the fault, and returns the time between the first and the last node. */
    public Duration cutPower(Collection<String> nodes) {
        var cut = disks.cutPower(nodes);
        synchronized (this) {
            injected = true;
            shutDown = cut.shutDown();
            // A volume may have been created since the fault was prepared.
            volumes.addAll(shutDown);
        }
        return cut.skew();
    }

    /** Adds the evidence of the volumes to that of the nodes' power. */
    public synchronized Observation with(Observation power) {
        if (shutDown.isEmpty() && (!injected || power.seen() == Extent.NOTHING)) {
            return power;
        }
        volumes.forEach(disk -> disks.canary(disk).ifPresent(canary -> canaries.putIfAbsent(disk, canary)));
        var survived = named(disk -> canaries.get(disk) == Canary.UNSYNCED);
        if (!survived.isEmpty()) {
            return new Observation(Extent.DISPROVED, "the unsynced canary survived on " + survived);
        }
        var lost = named(disk -> canaries.get(disk) == Canary.MISSING);
        if (!lost.isEmpty()) {
            return new Observation(Extent.DISPROVED, "the synced canary is missing on " + lost);
        }
        if (canaries.keySet().containsAll(volumes)) {
            return new Observation(
                    power.seen(),
                    power.what() + "; each of their volumes has its synced canary, and has lost the unsynced one",
                    power.ofTargets());
        }
        var working = named(disk -> !shutDown.contains(disk));
        if (!working.isEmpty()) {
            return power.downgradedTo(Extent.PARTLY, "volumes that were not shut down: " + working);
        }
        if (power.ofTargets().over()) {
            return power.downgradedTo(
                    Extent.PARTLY, "no canary was read from " + named(disk -> !canaries.containsKey(disk)));
        }
        return new Observation(
                power.seen(), power.what() + "; all their volumes were shut down without a flush", power.ofTargets());
    }

    private String named(Predicate<Disk> which) {
        return volumes.stream().filter(which).map(Disk::toString).sorted().collect(Collectors.joining(", "));
    }
}
