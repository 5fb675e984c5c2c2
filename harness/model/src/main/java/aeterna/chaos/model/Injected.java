package aeterna.chaos.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The blast radius of a fault and its rollback.
 *
 * @param hit the blast radius
 * @param undo the rollback steps, each idempotent; empty for a one-shot fault
 * @param sparedMounts the mounts that keep their unsynced writes although their node loses power, as {@code namespace/pod:path}
 * @param sparedData those of them that may be where their pod keeps its data; empty before format 10
 * @param latency the delay that it adds in each direction, if it does nothing else; empty before format 9
 */
public record Injected(
        BlastRadius hit,
        List<Undo> undo,
        List<String> sparedMounts,
        List<SparedData> sparedData,
        Optional<Duration> latency) {
    /**
     * A mount that a pod was writing to instead of a volume, and whose unsynced writes survive.
     *
     * @param workload as {@code namespace/name}
     * @param interchangeable whether its pods have no identity, as those of a Deployment, and the mount has no client's key
     */
    public record SparedData(String workload, boolean interchangeable, String path) {}

    public Injected {
        undo = List.copyOf(undo);
        sparedMounts = List.copyOf(sparedMounts);
        sparedData = List.copyOf(sparedData);
    }

    public Injected(BlastRadius hit, List<Undo> undo, List<String> sparedMounts) {
        this(hit, undo, sparedMounts, List.of(), Optional.empty());
    }

    /** A fault that does not test durability. */
    public Injected(BlastRadius hit, List<Undo> undo) {
        this(hit, undo, List.of());
    }

    /** The same fault, which degrades a network in that way. */
    public Injected degrading(Degradation how) {
        return new Injected(
                hit,
                undo,
                sparedMounts,
                sparedData,
                Optional.of(how.latency()).filter(any -> how.lossPercent() == 0 && how.kilobitsPerSecond() == 0));
    }

    /** Both faults as one. */
    public Injected and(Injected other) {
        return new Injected(
                hit.and(other.hit),
                Stream.concat(undo.stream(), other.undo.stream()).toList(),
                Stream.concat(sparedMounts.stream(), other.sparedMounts.stream())
                        .distinct()
                        .toList(),
                Stream.concat(sparedData.stream(), other.sparedData.stream())
                        .distinct()
                        .toList(),
                Optional.empty());
    }

    /** The same fault with other rollback steps. */
    public Injected undoneBy(List<Undo> steps) {
        return new Injected(hit, steps, sparedMounts, sparedData, latency);
    }
}
