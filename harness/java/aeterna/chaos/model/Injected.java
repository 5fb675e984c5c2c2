package aeterna.chaos.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * The blast radius of a fault and its rollback.
 *
 * @param hit the blast radius
 * @param undo the rollback steps, each idempotent; empty for a one-shot fault
 */
public record Injected(BlastRadius hit, List<Undo> undo) {
    public Injected {
        undo = List.copyOf(undo);
    }

    /** The blast radius and the rollback of both. */
    public Injected and(Injected other) {
        return new Injected(
                hit.and(other.hit),
                Stream.concat(undo.stream(), other.undo.stream()).toList());
    }
}
