package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Witness;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Claims to kill a pod and does nothing, so an experiment with it is VOID. */
public final class NoFault implements OneShotFault {
    private final Target target;

    private NoFault(Target target) {
        this.target = target;
    }

    /** Aimed at a target, as a real one. */
    public static NoFault on(Target target) {
        return new NoFault(target);
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.POD_PROCESSES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var all = testbed.cluster().pods();
        var spared = PodsGoneWitness.victims(target.resolve(random).pods(), all, target);
        var witness = new PodsGoneWitness(testbed, spared, all);
        return new PreparedFault() {
            @Override
            public Injected planned() {
                return new Injected(
                        BlastRadius.of(spared.stream().map(PodStatus::id).toList(), List.of(), List.of()), List.of());
            }

            @Override
            public Witness witness() {
                return witness;
            }

            @Override
            public void inject(Timekeeper time) {}
        };
    }

    @Override
    public String toString() {
        return "do nothing to " + target;
    }
}
