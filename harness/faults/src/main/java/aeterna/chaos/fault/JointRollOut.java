package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.CombinedWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Restarts several workloads at once, as one release does. It is complete when all of them are. */
public record JointRollOut(List<RollOut> rollOuts) implements OneShotFault {
    @Override
    public Set<Capability> requires() {
        return rollOuts.get(0).requires();
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var parts = rollOuts.stream()
                .map(fault -> new CombinedWitness.CombinedPart(fault.prepare(testbed, random), false))
                .toList();
        var witness = new CombinedWitness(parts);
        return new PreparedAct(witness.planned(), witness, time -> {
            for (var part : parts) {
                part.aimed().inject(time);
            }
        });
    }

    @Override
    public String toString() {
        return rollOuts.stream().map(RollOut::toString).collect(Collectors.joining(", and at the same time "));
    }
}
