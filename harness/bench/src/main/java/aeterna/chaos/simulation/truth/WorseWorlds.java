package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.Broker;
import aeterna.chaos.simulation.truth.Trait.Corruption;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.EarlierWrites;
import aeterna.chaos.simulation.truth.Trait.EmptyReplica;
import aeterna.chaos.simulation.truth.Trait.LostTail;
import aeterna.chaos.simulation.truth.Trait.QueueStall;
import aeterna.chaos.simulation.truth.Trait.RaisedLatency;
import aeterna.chaos.simulation.truth.Trait.StallType;
import aeterna.chaos.simulation.truth.Trait.Unhealthy;
import aeterna.chaos.simulation.truth.Trait.Victims;
import aeterna.chaos.simulation.truth.Trait.VisibilityLag;
import aeterna.chaos.simulation.truth.Trait.WrongRecords;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The worlds in which one defect is worse: longer, earlier, or on more requests, replicas, keys or partitions. Each change keeps all of the
 * old defect, so that no rule about verdicts is needed to compare the two.
 */
public record WorseWorlds(World world) {
    /** With a worse outage. That can prevent damage to the data, because fewer writes are acknowledged. */
    public List<World> inAvailability() {
        return replacing(this::lessAvailable);
    }

    /** With worse damage to the data. */
    public List<World> inData() {
        return replacing(this::moreDamaged);
    }

    private List<World> replacing(Function<Trait, Stream<? extends Trait>> worse) {
        return world.traits().stream()
                .flatMap(old -> worse.apply(old).map(other -> world.replacing(old, other)))
                .filter(other -> !other.equals(world))
                .distinct()
                .toList();
    }

    private Stream<? extends Trait> lessAvailable(Trait trait) {
        if (trait instanceof Disruption outage) {
            return Stream.concat(
                    worse(outage.period())
                            .map(period -> new Disruption(
                                    outage.symptom(), period, outage.victims(), outage.share(), outage.random())),
                    Stream.of(
                            new Disruption(
                                    outage.symptom(), outage.period(), Victims.ALL, outage.share(), outage.random()),
                            new Disruption(
                                    outage.symptom(),
                                    outage.period(),
                                    outage.victims(),
                                    Math.min(1, 2 * outage.share()),
                                    outage.random()),
                            new Disruption(outage.symptom(), outage.period())));
        }
        if (trait instanceof QueueStall stall) {
            var all = world.first(Broker.class).map(Broker::partitions).orElse(stall.partitions());
            return Stream.concat(
                    longer(stall.until())
                            .map(until -> new QueueStall(stall.type(), stall.from(), until, stall.partitions())),
                    Stream.of(
                            new QueueStall(stall.type(), 0, stall.until(), stall.partitions()),
                            new QueueStall(stall.type(), stall.from(), stall.until(), all),
                            new QueueStall(StallType.SILENT, stall.from(), stall.until(), stall.partitions())));
        }
        if (trait instanceof RaisedLatency slow) {
            return Stream.concat(
                    longer(slow.until()).map(until -> new RaisedLatency(slow.latency(), until, slow.share())),
                    Stream.of(new RaisedLatency(slow.latency(), slow.until())));
        }
        if (trait instanceof VisibilityLag lag) {
            return longer(lag.seconds()).map(VisibilityLag::new);
        }
        if (trait instanceof EmptyReplica) {
            return moreDamaged(trait);
        }
        return trait instanceof Unhealthy unhealthy
                ? longer(unhealthy.seconds()).map(Unhealthy::new)
                : Stream.empty();
    }

    /** A flapping outage starts earlier by whole cycles, so that it keeps its old parts. */
    private static Stream<ActivePeriod> worse(ActivePeriod old) {
        var cycle = old.on() + old.off();
        var earlier = cycle > 0 ? old.from() % cycle : 0;
        return Stream.concat(
                longer(old.until())
                        .map(until ->
                                new ActivePeriod(old.step(), old.anchor(), old.from(), until, old.on(), old.off())),
                Stream.of(
                        new ActivePeriod(old.step(), old.anchor(), earlier, old.until(), old.on(), old.off()),
                        new ActivePeriod(
                                old.step(),
                                old.anchor(),
                                old.from(),
                                old.until(),
                                old.on() + old.off() / 2,
                                old.off() / 2),
                        new ActivePeriod(old.step(), old.anchor(), old.from(), old.until())));
    }

    private Stream<? extends Trait> moreDamaged(Trait trait) {
        if (trait instanceof LostTail tail) {
            return longer(tail.seconds()).map(LostTail::new);
        }
        if (trait instanceof Corruption corruption) {
            return Stream.of(
                    new Corruption(corruption.damage(), corruption.from(), 10 * corruption.writes()),
                    new Corruption(corruption.damage(), corruption.from(), 1000 * corruption.writes()),
                    new Corruption(corruption.damage(), 0, corruption.writes()));
        }
        if (trait instanceof EmptyReplica replica && replica.ready()) {
            return Stream.concat(
                    longer(replica.refill()).map(refill -> new EmptyReplica(refill, true, replica.replicas())),
                    IntStream.rangeClosed(replica.replicas(), world.replicas())
                            .mapToObj(replicas -> new EmptyReplica(replica.refill(), true, replicas)));
        }
        if (trait instanceof WrongRecords wrong) {
            return Stream.concat(
                    longer(wrong.until()).map(until -> new WrongRecords(wrong.from(), until)),
                    Stream.of(new WrongRecords(0, wrong.until())));
        }
        if (trait instanceof EarlierWrites earlier && earlier.lost() > 0) {
            return Stream.of(new EarlierWrites(Math.min(1, 2 * earlier.lost())), new EarlierWrites(1));
        }
        return Stream.empty();
    }

    private static Stream<Double> longer(double seconds) {
        return Stream.of(seconds + 3, 2 * seconds + 10, World.FOREVER).map(more -> Math.min(more, World.FOREVER));
    }
}
