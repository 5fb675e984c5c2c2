package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.PreparedUpgrade;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Witness;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** An upgrade whose two steps do whatever a test says. */
public final class FakeUpgrade implements HeldFault, PreparedUpgrade {
    private final Runnable deploy;
    private final Runnable rollBack;
    private boolean deployed;

    public FakeUpgrade(Runnable deploy, Runnable rollBack) {
        this.deploy = deploy;
        this.rollBack = rollBack;
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.CHANGES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        return this;
    }

    @Override
    public Injected planned() {
        return new Injected(BlastRadius.none(), List.of());
    }

    @Override
    public Witness witness() {
        return () -> new Observation(deployed ? Observation.Extent.LANDED : Observation.Extent.NOTHING, "the release");
    }

    @Override
    public void inject(Timekeeper time) {
        deployed = true;
        deploy.run();
    }

    @Override
    public void rollBack(Timekeeper time) {
        deployed = false;
        rollBack.run();
    }

    @Override
    public String toString() {
        return "deploy the release";
    }
}
