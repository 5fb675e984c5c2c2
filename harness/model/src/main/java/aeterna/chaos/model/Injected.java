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
 * @param latency the delay that it adds in each direction, if it does nothing else; empty before format 9
 */
public record Injected(BlastRadius hit, List<Undo> undo, List<String> sparedMounts, Optional<Duration> latency) {
    public Injected {
        undo = List.copyOf(undo);
        sparedMounts = sparedMounts == null ? List.of() : List.copyOf(sparedMounts);
    }

    public Injected(BlastRadius hit, List<Undo> undo, List<String> sparedMounts) {
        this(hit, undo, sparedMounts, Optional.empty());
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
                Optional.of(how.latency()).filter(any -> how.lossPercent() == 0 && how.kilobitsPerSecond() == 0));
    }

    /** Both faults as one. */
    public Injected and(Injected other) {
        return new Injected(
                hit.and(other.hit),
                Stream.concat(undo.stream(), other.undo.stream()).toList(),
                Stream.concat(sparedMounts.stream(), other.sparedMounts.stream())
                        .distinct()
                        .toList());
    }
}
