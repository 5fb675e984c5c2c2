package aeterna.chaos.journal;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.model.Machine;
import aeterna.chaos.model.Residue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Everything that faults have left on a testbed: what the API shows, and its machines where it gives access to them, beyond what an
 * untouched testbed has. For a moment in which nothing is meant to be broken.
 *
 * @param testbed looked at
 */
public record ResidueAudit(Testbed testbed) {
    /** Every trace, sorted; throws a {@link aeterna.chaos.model.Problem} when not everything could be looked at. */
    public List<Residue> look() {
        var residues = new ArrayList<Residue>();
        if (testbed.hasMachines()) {
            testbed.machines().all().forEach(machine -> residues.addAll(traces(machine)));
            residues.addAll(testbed.nodeResidue().look());
        }
        testbed.userContainers()
                .map(UserContainers::existing)
                .orElse(List.of())
                .forEach(name -> residues.add(new Residue(
                        Residue.Kind.PROCESS,
                        Residue.CLUSTER,
                        "the container " + name + " of a client, load or check")));
        residues.addAll(testbed.cluster().traces(testbed.topology()));
        Collections.sort(residues);
        return List.copyOf(residues);
    }

    private static List<Residue> traces(Machine machine) {
        var residues = new ArrayList<Residue>();
        switch (machine.power()) {
            case OFF -> residues.add(new Residue(Residue.Kind.POWER, machine.node(), "the node is powered off"));
            case FROZEN -> residues.add(new Residue(Residue.Kind.FROZEN, machine.node(), "the entire node"));
            case ON -> {
                // As it should be.
            }
        }
        if (machine.network() == Machine.Network.CUT_OFF) {
            residues.add(new Residue(Residue.Kind.CABLE, machine.node(), "the node is disconnected"));
        }
        return residues;
    }
}
