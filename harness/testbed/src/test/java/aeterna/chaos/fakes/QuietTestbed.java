package aeterna.chaos.fakes;

import aeterna.chaos.cluster.NodeResidue;
import aeterna.chaos.cluster.Testbed;
import java.util.List;

/** What all fakes of a disposable testbed have in common. */
public interface QuietTestbed extends Testbed {
    @Override
    default String name() {
        return "fake";
    }

    @Override
    default String provider() {
        return "fake";
    }

    @Override
    default boolean disposable() {
        return true;
    }

    @Override
    default NodeResidue nodeResidue() {
        return List::of;
    }

    @Override
    default void verifyIdentity() {}

    @Override
    default void close() {}
}
