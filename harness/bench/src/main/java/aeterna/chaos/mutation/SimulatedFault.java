package aeterna.chaos.mutation;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedActs;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A fault on one pod of one node. It tells the time since the injection, and its witness can be made to see anything. */
public final class SimulatedFault extends FaultTimeline {
    static final String NODE = node(0);
    static final String POD = "shop/db-1";

    private final Map<When, Observation.Extent> sightings = new LinkedHashMap<>();

    private boolean held;
    private int acts = 1;
    private Duration between = Duration.ZERO;
    private Optional<String> stuck = Optional.empty();
    private Optional<Floor> floor = Optional.empty();

    SimulatedFault(Timekeeper time) {
        super(1, time);
    }

    /** The witness sees that instead of the truth. */
    public SimulatedFault seenAs(Observation.Extent extent, When when) {
        sightings.put(when, extent);
        return this;
    }

    public SimulatedFault repeated(int times, Duration every) {
        acts = times;
        between = every;
        return this;
    }

    /** The stack does not let it complete. */
    public SimulatedFault stuck(String why) {
        stuck = Optional.of(why);
        return this;
    }

    /** The recovery has to wait that long for a timer. */
    public SimulatedFault timer(Duration length) {
        floor = Optional.of(new Floor(List.of(new Floor.Part("lease", length))));
        return this;
    }

    /** Gives it an undo step, as a held fault has. */
    SimulatedFault held() {
        held = true;
        return this;
    }

    void atInjection(Runnable act) {
        onInjection(step -> act.run());
    }

    When.SimulatedMoment now() {
        return moment(0, Op.Connection.NEW, Op.Kind.READ, 0);
    }

    When.SimulatedMoment moment(long number, Op.Connection connection, Op.Kind kind, double random) {
        return new When.SimulatedMoment(
                Math.max(-1, sinceInjection(0)), Math.max(-1, sinceRemoval(0)), number, connection, kind, random);
    }

    @Override
    public Optional<Floor> floor() {
        return floor;
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {

        var planned = new Injected(BlastRadius.of(List.of(POD), List.of(NODE), List.of()), rollback(0, held));
        return new PreparedActs(planned, this::look, (clock, again) -> inject(() -> again.accept(planned)), () -> {});
    }

    private void inject(Runnable again) throws InterruptedException {
        injectStep(0, true);
        for (var act = 1; act < acts; act++) {
            time.pause(between);
            again.run();
        }
        if (stuck.isPresent()) {
            throw new StuckFault(stuck.get());
        }
    }

    private Observation look() {
        var truth = active(0) ? Observation.Extent.LANDED : Observation.Extent.NOTHING;
        var told = sightings.entrySet().stream()
                .filter(sighting -> sighting.getKey().test(now()))
                .map(Map.Entry::getValue);
        return new Observation(told.findFirst().orElse(truth), POD);
    }
}
