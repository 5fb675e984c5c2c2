package aeterna.chaos.journal;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.Undo;
import java.util.function.Supplier;

/** Applies rollback steps, which are idempotent. */
@FunctionalInterface
public interface Healer {
    /** Throws if the step fails. */
    void heal(Undo undo);

    /** What a step depends on. Steps are applied in this order. */
    enum Needs {
        /** Only the container engine. */
        MACHINES,
        /** Running nodes. */
        INSIDE,
        /** The Kubernetes API, which another fault may have cut off. */
        API
    }

    static Needs needs(Undo undo) {
        return RollbackAction.of(undo, FaultCatalog::load).needs();
    }

    /** Applies steps to that testbed. */
    static Healer through(Testbed testbed) {
        return through(testbed, FaultCatalog::load);
    }

    /** The same with a given catalogue, which only the step of a custom fault needs. */
    static Healer through(Testbed testbed, Supplier<FaultCatalog> catalog) {
        return undo -> RollbackAction.of(undo, catalog).act().accept(testbed);
    }
}
