package aeterna.chaos.journal;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.model.testbed.Residue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Finds what faults have left in a testbed's API and nodes. No fault may be active. */
public record ResidueAudit(Testbed testbed) {
    /** The sorted residue. Throws a {@link aeterna.chaos.model.Problem} if the inspection is incomplete. */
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
        residues.addAll(testbed.cluster().residue(testbed.topology()));
        Collections.sort(residues);
        return List.copyOf(residues);
    }

    private static List<Residue> traces(Machine machine) {
        var residues = new ArrayList<Residue>();
        switch (machine.power()) {
            case OFF -> residues.add(new Residue(Residue.Kind.POWER, machine.node(), "the node is powered off"));
            case FROZEN -> residues.add(new Residue(Residue.Kind.FROZEN, machine.node(), "the entire node"));
            case ON -> {
                // No residue.
            }
        }
        if (machine.network() == Machine.Network.CUT_OFF) {
            residues.add(new Residue(Residue.Kind.CABLE, machine.node(), "the node is disconnected"));
        }
        return residues;
    }
}
