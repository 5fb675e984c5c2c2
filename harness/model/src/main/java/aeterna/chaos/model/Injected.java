package aeterna.chaos.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * The blast radius of a fault and its rollback.
 *
 * @param hit the blast radius
 * @param undo the rollback steps, each idempotent; empty for a one-shot fault
 * @param sparedMounts the mounts that keep their unsynced writes although their node loses power, as {@code namespace/pod:path}
 */
public record Injected(BlastRadius hit, List<Undo> undo, List<String> sparedMounts) {
    public Injected {
        undo = List.copyOf(undo);
        sparedMounts = sparedMounts == null ? List.of() : List.copyOf(sparedMounts);
    }

    /** A fault that does not test durability. */
    public Injected(BlastRadius hit, List<Undo> undo) {
        this(hit, undo, List.of());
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
