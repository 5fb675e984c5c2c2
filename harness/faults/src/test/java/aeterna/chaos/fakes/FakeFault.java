package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Witness;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** A fault that does whatever a test says; honest unless told otherwise: its witness sees it once it is injected, until it is undone. */
public final class FakeFault implements OneShotFault, HeldFault {
    private boolean injected;
    private boolean silencing;
    private double hostCpus;
    private Set<Capability> requires = Set.of();
    private List<Undo> undo = List.of();
    private Runnable aiming = () -> {};
    private Act act = () -> {};
    private Witness witness = () -> new Observation(injected ? Extent.LANDED : Extent.NOTHING, "postgres-1");
    private RandomGenerator random;

    /** What it does. */
    public interface Act {
        void go() throws Exception;
    }

    public FakeFault requires(Capability capability) {
        requires = Set.of(capability);
        return this;
    }

    /** Freezes that node; the machines undo it. */
    public FakeFault freezing(FakeMachines machines, String node) {
        undo = List.of(new Undo.Thaw(new TreeSet<>(Set.of(node))));
        act = () -> machines.freeze(List.of(node));
        witness = () -> new Observation(
                machines.all().stream().allMatch(machine -> machine.available()) ? Extent.NOTHING : Extent.LANDED,
                node);
        return this;
    }

    public FakeFault using(double cpus) {
        hostCpus = cpus;
        return this;
    }

    @Override
    public double hostCpus() {
        return hostCpus;
    }

    public FakeFault undo(Undo... steps) {
        undo = List.of(steps);
        return this;
    }

    public FakeFault aiming(Runnable first) {
        aiming = first;
        return this;
    }

    /** Does this too. */
    public FakeFault doing(Act more) {
        var before = act;
        act = () -> {
            before.go();
            more.go();
        };
        return this;
    }

    public FakeFault seenBy(Witness by) {
        witness = by;
        return this;
    }

    public boolean injected() {
        return injected;
    }

    public RandomGenerator random() {
        return random;
    }

    @Override
    public Set<Capability> requires() {
        return requires;
    }

    /** Like a node failure in a custom stack: the target knows no floor. */
    public FakeFault silencing() {
        silencing = true;
        return this;
    }

    @Override
    public Optional<Floor> nodeDetection(Testbed testbed) {
        return Optional.of(new Floor(List.of(new Floor.Part(Floor.NODE_DETECTION, Duration.ofSeconds(40)))))
                .filter(floor -> silencing);
    }

    @Override
    public Optional<Floor> floor() {
        return silencing
                ? Optional.empty()
                : Optional.of(new Floor(List.of(
                        new Floor.Part("lease", Duration.ofSeconds(5)),
                        new Floor.Part("promotion", Duration.ofSeconds(1)))));
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator source) {
        injected = false;
        random = source;
        aiming.run();
        return new PreparedFault() {
            @Override
            public Injected planned() {
                return new Injected(
                        BlastRadius.of(List.of("aeterna/postgres-1"), List.of("node-1"), List.of("zone-a")), undo);
            }

            @Override
            public Witness witness() {
                return witness;
            }

            @Override
            public void inject(Timekeeper time) throws Exception {
                injected = true;
                act.go();
            }
        };
    }

    @Override
    public String toString() {
        return "break the fake";
    }
}
