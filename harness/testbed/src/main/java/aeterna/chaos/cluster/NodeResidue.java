package aeterna.chaos.cluster;

import aeterna.chaos.model.testbed.Residue;
import java.util.List;

/** Finds fault residue in the nodes' kernel state, cgroups and volumes. Thread-safe. */
@FunctionalInterface
public interface NodeResidue {
    /**
     * Inspects every running node, and finds leftover helper containers.
     *
     * @throws aeterna.chaos.model.Problem if a node cannot be inspected, so that it is not mistaken for a clean one
     */
    List<Residue> look();
}
