package aeterna.chaos.journal;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Undo;

/** Carries out one step back; doing it twice is doing it once. */
@FunctionalInterface
public interface Healer {
    /** Takes the step; throws when it could not be taken. */
    void heal(Undo undo);

    /** What a step back needs, in the order in which steps are taken. */
    enum Needs {
        /** The engine and its machines, on which everything else stands. */
        MACHINES,
        /** Programs that act inside the machines. */
        INSIDE,
        /** The Kubernetes API, which may be what was cut off, and which takes a busy machine long to connect to. */
        API
    }

    /** What that step needs. */
    static Needs needs(Undo undo) {
        return undo.accept(new RollbackSteps()).needs();
    }

    /** The healer that acts through a testbed's ports. */
    static Healer through(Testbed testbed) {
        return undo -> undo.accept(new RollbackSteps()).act().accept(testbed);
    }
}
