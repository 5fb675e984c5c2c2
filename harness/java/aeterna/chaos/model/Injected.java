package aeterna.chaos.model;

import java.util.List;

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
}
