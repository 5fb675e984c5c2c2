package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.Anchor;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.LossLimit;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.Symptom;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.simulation.truth.World.PlanType;
import aeterna.chaos.simulation.truth.World.WorldClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Simplifies a world for as long as it keeps a property, such as getting a wrong verdict. */
public final class WorldShrinker {
    private WorldShrinker() {}

    /** It ends because each change removes something, or sets a value to its default. */
    public static World shrink(World world, Predicate<World> property) {
        return Stream.of(fewerTraits(world), simplerFaults(world), simplerOutages(world), simplerClients(world))
                .flatMap(candidates -> candidates)
                .filter(candidate -> !candidate.equals(world) && property.test(candidate))
                .findFirst()
                .map(simpler -> shrink(simpler, property))
                .orElse(world);
    }

    /** The first trait is a promise, and an experiment needs one. */
    private static Stream<World> fewerTraits(World world) {
        return world.traits().stream()
                .skip(1)
                .map(dropped -> world.with(world.traits().stream()
                        .filter(trait -> !trait.equals(dropped))
                        .toList()));
    }

    private static Stream<World> simplerFaults(World world) {
        var steps = world.fault().steps();
        var periods =
                world.all(Disruption.class).stream().map(Disruption::period).toList();
        var plans = new ArrayList<FaultPlan>();
        if (steps.size() > 1 && periods.stream().allMatch(period -> period.step() < steps.size() - 1)) {
            plans.add(new FaultPlan(world.fault().type(), steps.subList(0, steps.size() - 1)));
        }
        if (periods.stream().allMatch(period -> period.step() == 0 && period.anchor() == Anchor.INJECTION)
                && world.first(WitnessFailure.class).isEmpty()
                && world.all(RecoveryLimit.class).stream().noneMatch(RecoveryLimit::afterHealing)) {
            plans.add(new FaultPlan(PlanType.KILLS, List.of(new PlanStep(0, 0, false))));
        }
        return plans.stream()
                .map(plan -> new World(world.seed(), world.replicas(), world.client(), plan, world.traits()));
    }

    private static Stream<World> simplerOutages(World world) {
        return world.all(Disruption.class).stream()
                .flatMap(outage -> simpler(outage).map(simpler -> world.replacing(outage, simpler)));
    }

    private static Stream<Disruption> simpler(Disruption outage) {
        var period = outage.period();
        var plain =
                new ActivePeriod(period.step(), period.anchor(), Math.floor(period.from()), Math.ceil(period.until()));
        return Stream.of(
                new Disruption(outage.symptom(), period),
                new Disruption(Symptom.REFUSED, period, outage.victims(), outage.share(), outage.random()),
                new Disruption(outage.symptom(), plain, outage.victims(), outage.share(), outage.random()));
    }

    private static Stream<World> simplerClients(World world) {
        var old = world.client();
        return Stream.of(
                        new WorldClient(
                                ClientType.BUILT_IN,
                                old.writes(),
                                old.rate(),
                                old.deadline(),
                                old.latencyLimit(),
                                old.latency()),
                        new WorldClient(
                                old.type(),
                                world.first(LossLimit.class).isPresent(),
                                old.rate(),
                                old.deadline(),
                                old.latencyLimit(),
                                old.latency()),
                        new WorldClient(
                                old.type(), old.writes(), 10, old.deadline(), old.latencyLimit(), old.latency()),
                        new WorldClient(old.type(), old.writes(), old.rate(), 2, 2, old.latency()),
                        new WorldClient(
                                old.type(), old.writes(), old.rate(), old.deadline(), old.latencyLimit(), 0.003))
                .map(client -> new World(world.seed(), world.replicas(), client, world.fault(), world.traits()));
    }
}
