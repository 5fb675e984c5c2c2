package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.AllowedLag;
import aeterna.chaos.simulation.truth.Trait.Anchor;
import aeterna.chaos.simulation.truth.Trait.BackgroundErrors;
import aeterna.chaos.simulation.truth.Trait.Broker;
import aeterna.chaos.simulation.truth.Trait.CacheWithLossWindow;
import aeterna.chaos.simulation.truth.Trait.Corruption;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.EarlierWrites;
import aeterna.chaos.simulation.truth.Trait.EmptyReplica;
import aeterna.chaos.simulation.truth.Trait.ErrorRateLimit;
import aeterna.chaos.simulation.truth.Trait.ExplicitTimeout;
import aeterna.chaos.simulation.truth.Trait.HostContention;
import aeterna.chaos.simulation.truth.Trait.Invariant;
import aeterna.chaos.simulation.truth.Trait.KeyBehaviour;
import aeterna.chaos.simulation.truth.Trait.KeyGuarantee;
import aeterna.chaos.simulation.truth.Trait.KeyStore;
import aeterna.chaos.simulation.truth.Trait.LossLimit;
import aeterna.chaos.simulation.truth.Trait.LostTail;
import aeterna.chaos.simulation.truth.Trait.OnlyThroughService;
import aeterna.chaos.simulation.truth.Trait.QueueStall;
import aeterna.chaos.simulation.truth.Trait.RaisedLatency;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.RedundancyLimit;
import aeterna.chaos.simulation.truth.Trait.StallType;
import aeterna.chaos.simulation.truth.Trait.StrayError;
import aeterna.chaos.simulation.truth.Trait.Symptom;
import aeterna.chaos.simulation.truth.Trait.Unhealthy;
import aeterna.chaos.simulation.truth.Trait.UnreadableStore;
import aeterna.chaos.simulation.truth.Trait.Victims;
import aeterna.chaos.simulation.truth.Trait.VisibilityLag;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.Trait.WriteDamage;
import aeterna.chaos.simulation.truth.Trait.WrongRecords;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.simulation.truth.World.PlanType;
import aeterna.chaos.simulation.truth.World.WorldClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Draws a world from a seed. Defects are rare enough that most broken worlds have only one, because a second would hide a missed first. */
public final class WorldGenerator {
    private final SplittableRandom random;
    private final List<Trait> traits = new ArrayList<>();
    private final int replicas;
    private final double limit;
    private final WorldClient client;
    private final FaultPlan fault;

    private WorldGenerator(long seed) {
        random = new SplittableRandom(seed).split();
        replicas = oneOf(1, 2, 3, 3, 3, 5);
        limit = oneOf(10, 20, 20, 30, 30, 30, 45);
        client = client();
        fault = fault();
    }

    public static World generate(long seed) {
        var generator = new WorldGenerator(seed);
        generator.promises();
        // Under several events, most stalls of a queue would be borderline.
        if (generator.sometimes(generator.fault.awaitsOneRecovery() ? 0.12 : 0.02)) {
            generator.queue();
        } else {
            generator.outages();
        }
        generator.background();
        if (generator.client.writes()) {
            generator.data();
        }
        generator.evidence();
        generator.contention();
        generator.lateDefect();
        return new World(seed, generator.replicas, generator.client, generator.fault, generator.traits);
    }

    private WorldClient client() {
        var type = sometimes(0.7)
                ? ClientType.BUILT_IN
                : oneOf(ClientType.SERIAL_CONTAINER, ClientType.CONCURRENT_CONTAINER);
        var serial = type == ClientType.SERIAL_CONTAINER;
        int rate = sometimes(0.1) ? random.nextInt(1, serial ? 16 : 41) : oneOf(1, 2, 5, 5, 5, 10, 10, 10);
        double deadline = sometimes(0.5) ? 2 : oneOf(1.0, 5.0, between(1, serial ? 5 : 15), serial ? 3.0 : 30.0);
        return new WorldClient(
                type,
                sometimes(0.65),
                rate,
                deadline,
                sometimes(0.2) ? 0.6 : deadline,
                serial ? 0.003 : oneOf(0.003, 0.003, 0.02, 0.1));
    }

    private FaultPlan fault() {
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> single(PlanType.KILLS, 0);
            case 3, 4, 5 -> single(PlanType.FIXED, oneOf(25.0, 45.0, 45.0, between(10, 70)));
            case 6 -> single(PlanType.UNTIL_SERVED, 10);
            case 7 -> {
                var every = random.nextInt(10, 41);
                yield new FaultPlan(
                        PlanType.KILLS,
                        IntStream.range(0, random.nextInt(2, 6))
                                .mapToObj(kill -> new PlanStep(kill * every, 0, false))
                                .toList());
            }
            default -> schedule();
        };
    }

    private static FaultPlan single(PlanType type, double duration) {
        return new FaultPlan(type, List.of(new PlanStep(0, duration, false)));
    }

    private FaultPlan schedule() {
        var steps = new ArrayList<PlanStep>();
        var at = 0;
        for (var left = random.nextInt(1, 4); left > 0; left--) {
            steps.add(new PlanStep(at, sometimes(0.5) ? 0 : random.nextInt(10, 46), false));
            if (steps.size() == 1 && (left == 1 || sometimes(0.2))) {
                steps.add(new PlanStep(2, random.nextInt(1, 12), true));
            }
            at += random.nextInt(10, 46);
        }
        return new FaultPlan(PlanType.SCHEDULE, steps);
    }

    private void promises() {
        var recovery = fault.type() == PlanType.UNTIL_SERVED || sometimes(0.95);
        if (recovery) {
            traits.add(new RecoveryLimit(
                    limit, (fault.type() == PlanType.FIXED || fault.type() == PlanType.SCHEDULE) && sometimes(0.3)));
        }
        if (sometimes(0.15)) {
            traits.add(new ErrorRateLimit(oneOf(0.01, 0.05, 0.1, 0.25)));
        }
        if (!recovery || sometimes(0.1)) {
            double redundancy = oneOf(30, 60, 180);
            traits.add(new RedundancyLimit(redundancy));
            traits.add(new Unhealthy(between(0, 1.15 * redundancy)));
        } else if (sometimes(0.1)) {
            traits.add(new Unhealthy(sometimes(0.1) ? World.FOREVER : between(0, limit)));
        }
        if (sometimes(0.04)) {
            traits.add(new ExplicitTimeout(oneOf(300, 400)));
        }
    }

    private void outages() {
        var held = fault.steps().get(0).duration() > 0;
        // Most worlds have a plain failover.
        switch (random.nextInt(-5, held ? 20 : 15)) {
            case 0 -> {}
            case 1 -> disrupt(fromInjection(0, sometimes(0.2) ? World.FOREVER : between(limit, 2.5 * limit)));
            case 2 ->
                partialOutage(fromInjection(
                        0,
                        oneOf(
                                between(2, limit),
                                between(limit, 4 * limit),
                                fault.length() + limit / 2,
                                World.FOREVER)));
            case 3 ->
                disrupt(new ActivePeriod(
                        0,
                        Anchor.INJECTION,
                        0,
                        oneOf(between(5, limit), between(limit, 3 * limit), World.FOREVER),
                        between(3, 6),
                        between(2, 9)));
            case 4 -> {
                var first = between(3, limit / 2);
                var second = first + between(2, 12);
                var symptom = failure();
                traits.add(new Disruption(symptom, fromInjection(0, first)));
                traits.add(new Disruption(symptom, fromInjection(second, second + between(3, 0.8 * limit))));
            }
            case 5 -> {
                var start = between(2, limit - 3);
                disrupt(fromInjection(start, start + between(1, 1.2 * limit)));
                traits.add(new StrayError(between(0, 1)));
            }
            case 6 -> fastFlaps();
            case 7 -> missingRecords();
            case 14 -> outageAroundEvents();
            case 15 ->
                disrupt(new ActivePeriod(0, Anchor.INJECTION_TO_REMOVAL, 0, oneOf(0.0, between(0, 1.5 * limit))));
            case 16 -> partialOutage(new ActivePeriod(0, Anchor.INJECTION_TO_REMOVAL, 0, 0));
            case 17, 18 -> {
                double start = oneOf(0.0, between(0, limit - 3));
                disrupt(fromInjection(0, between(0.5, limit / 2)));
                disrupt(new ActivePeriod(0, Anchor.REMOVAL, start, rounded(start + between(1, 1.3 * limit))));
            }
            case 19 -> {
                var start = fault.steps().get(0).duration() - between(1, 9);
                traits.add(new Disruption(Symptom.REFUSED, fromInjection(start, start + 0.2)));
            }
            default -> failovers();
        }
    }

    /** A symptom that any request can have. */
    private Symptom failure() {
        return oneOf(Symptom.REFUSED, Symptom.DROPPED, Symptom.BLOCKED, Symptom.SLOW);
    }

    private void missingRecords() {
        if (client.writes()) {
            traits.add(new Disruption(
                    Symptom.NOT_FOUND,
                    fromInjection(
                            0, oneOf(between(1, limit), between(1, limit), between(limit, 3 * limit), World.FOREVER))));
        } else {
            failovers();
        }
    }

    private void fastFlaps() {
        traits.add(new Disruption(
                client.serial() || sometimes(0.7) ? Symptom.REFUSED : Symptom.DROPPED,
                new ActivePeriod(
                        0,
                        Anchor.INJECTION,
                        0,
                        oneOf(between(2, limit), between(limit, 3 * limit), World.FOREVER),
                        between(Math.min(0.8, client.spacing() + 0.1), 0.9),
                        between(0.1, oneOf(0.9, 4.0)))));
    }

    private void queue() {
        var broker = new Broker(sometimes(0.5), oneOf(1, 3, 3, 12));
        traits.add(broker);
        if (sometimes(0.1)) {
            failovers();
        }
        if (sometimes(0.75)) {
            traits.add(new QueueStall(
                    oneOf(StallType.values()),
                    oneOf(0.0, between(0, 3)),
                    oneOf(between(3, limit - 2), between(3, limit - 2), between(limit + 5, 4 * limit), World.FOREVER),
                    oneOf(1, broker.partitions())));
        }
    }

    /** It is short between any two events, so its verdict depends on the event that the clock counts from. */
    private void outageAroundEvents() {
        if (traits.contains(new RecoveryLimit(limit, true))) {
            var start = fault.length() + between(limit / 2, limit - 2);
            disrupt(fromInjection(start, start + between(2, limit)));
        } else if (fault.steps().size() > 1) {
            partialOutage(fromInjection(0, fault.length() + limit / 2));
        } else {
            failovers();
        }
    }

    private void failovers() {
        for (var step = 0; step < fault.steps().size(); step++) {
            if (!fault.steps().get(step).unrelated()) {
                disrupt(new ActivePeriod(
                        step,
                        Anchor.INJECTION,
                        0,
                        between(0.2, oneOf(3.0, limit / 2, fault.steps().size() > 2 ? limit / 2 : limit))));
            }
        }
    }

    private static ActivePeriod fromInjection(double from, double until) {
        return new ActivePeriod(0, Anchor.INJECTION, rounded(from), rounded(until));
    }

    private void disrupt(ActivePeriod period) {
        traits.add(new Disruption(
                sometimes(0.25) ? Symptom.REFUSED : failure(),
                period,
                sometimes(0.65) ? Victims.ALL : oneOf(Victims.values()),
                1,
                false));
    }

    private void partialOutage(ActivePeriod period) {
        var atRandom = sometimes(0.3);
        traits.add(new Disruption(
                client.serial() || sometimes(0.6) ? Symptom.REFUSED : failure(),
                period,
                sometimes(0.7) ? Victims.ALL : oneOf(Victims.READS, Victims.WRITES),
                atRandom ? oneOf(0.2, 0.5, 0.8) : oneOf(0.04, 0.08, 0.2, 0.5),
                atRandom));
    }

    private void background() {
        if (sometimes(0.3)) {
            traits.add(new BackgroundErrors(oneOf(0.001, 0.003, 0.003, 0.005, 0.005)));
        } else if (sometimes(0.1) && traits.stream().noneMatch(StrayError.class::isInstance)) {
            traits.add(new StrayError(between(0, fault.length() + limit)));
        }
        // A serial client could not keep its rate.
        if (!client.serial() && sometimes(0.08)) {
            traits.add(new RaisedLatency(
                    oneOf(0.15, 0.4, 0.4),
                    sometimes(0.3) ? World.FOREVER : between(limit / 2, limit),
                    oneOf(1.0, 1.0, 1.0 / 3, 0.2)));
        }
    }

    private void data() {
        if (sometimes(0.15)) {
            double window = oneOf(1, 2, 3);
            traits.add(new LossLimit(window));
            traits.add(new LostTail(between(0.1, oneOf(window / 2, window / 2, 2.5 * window))));
        } else {
            damage();
        }
        if (sometimes(0.15)) {
            var lag = between(0.5, oneOf(4.5, 25.0));
            traits.add(new VisibilityLag(lag));
            if (lag > 4.5 && (lag <= 15 || client.rate() < 5 || sometimes(0.5))) {
                traits.add(new AllowedLag(lag + 1));
            }
        }
        if (client.type() == ClientType.BUILT_IN && sometimes(0.02)) {
            var from = between(0, 8);
            traits.add(new WrongRecords(from, rounded(from + between(0.3, oneOf(2, 12)))));
        }
        if (sometimes(0.06)) {
            traits.add(new EarlierWrites(sometimes(0.7) ? 0 : oneOf(0.05, 0.5, 1.0)));
        }
        if (sometimes(0.3)) {
            traits.add(new OnlyThroughService());
        }
    }

    private void damage() {
        var promised = sometimes(0.6);
        if (promised) {
            traits.add(new LossLimit(0));
        } else if (sometimes(0.2)) {
            traits.add(new CacheWithLossWindow(5));
        }
        if (sometimes(0.04)) {
            traits.add(new LostTail(between(0.3, 4)));
        } else if (sometimes(client.serial() ? 0.25 : 0.06)) {
            traits.add(new Corruption(
                    sometimes(0.5) ? WriteDamage.LOST : oneOf(WriteDamage.values()), between(0, oneOf(2, 10)), 1));
        } else if (replicas > 1 && sometimes(0.12)) {
            traits.add(new EmptyReplica(
                    sometimes(0.4) ? World.FOREVER : between(5, oneOf(limit, 100.0)),
                    sometimes(0.75) || outageOfOneReplica()));
        } else if (promised && sometimes(0.02)) {
            traits.add(new UnreadableStore());
        }
    }

    /** The share of requests that such an outage hits is known only while all replicas are Ready. */
    private boolean outageOfOneReplica() {
        return traits.stream()
                .anyMatch(trait -> trait instanceof Disruption outage
                        && (outage.victims() == Victims.FIRST_REPLICA || outage.victims() == Victims.LAST_REPLICA));
    }

    private void evidence() {
        var witnessFails = sometimes(fault.type() == PlanType.FIXED ? 0.2 : 0.03);
        if (witnessFails) {
            traits.add(new WitnessFailure(
                    fault.type() == PlanType.FIXED ? between(fault.length() / 2, fault.length() - 1) : 0,
                    sometimes(0.8) && fault.steps().size() == 1));
        }
        if (sometimes(witnessFails ? 0.15 : 0.03)) {
            traits.add(new Invariant(sometimes(0.5)));
        } else if (sometimes(witnessFails ? 0.2 : 0.04)) {
            var guarantee = oneOf(KeyGuarantee.values());
            traits.add(new KeyStore(
                    guarantee,
                    switch (guarantee) {
                        case LINEARIZABLE ->
                            oneOf(KeyBehaviour.CORRECT, KeyBehaviour.LOSES_KEYS, KeyBehaviour.FINAL_READS_FAIL);
                        // An observation shorter than the lag would show no value from after the fault.
                        case STALE_AT_MOST_A_MINUTE ->
                            oneOf(
                                    fault.length() >= 10 ? KeyBehaviour.LAGS_20_SECONDS : KeyBehaviour.CORRECT,
                                    KeyBehaviour.LOSES_KEYS,
                                    KeyBehaviour.FINAL_READS_FAIL);
                        case MONOTONIC_READS ->
                            oneOf(KeyBehaviour.EMPTY_WHILE_NOT_READY, KeyBehaviour.EMPTY_WHILE_READY);
                    }));
        }
    }

    private void contention() {
        if (!sometimes(0.2)) {
            overload();
            return;
        }
        double share = oneOf(0.2, 0.5, 0.6, 0.7, 0.9);
        var until = between(limit, 3 * limit);
        traits.add(new HostContention(share, until));
        if (fault.awaitsOneRecovery() && sometimes(0.5)) {
            traits.removeIf(Disruption.class::isInstance);
            traits.add(HostContention.failover(failure(), until));
            passingShortage();
        }
    }

    private void overload() {
        if (!sometimes(0.1)) {
            return;
        }
        traits.add(new Trait.HostOverload(oneOf(0.4, 0.6, 0.8)));
        if (fault.awaitsOneRecovery() && sometimes(0.5)) {
            traits.add(0, Trait.HostOverload.backlog());
            passingShortage();
        }
    }

    private void passingShortage() {
        if (traits.stream().noneMatch(WitnessFailure.class::isInstance) && sometimes(0.6)) {
            traits.add(new Trait.PassingShortage(oneOf(1, 2, 4, 5)));
        }
    }

    /** A defect that begins just before the observation may end, so that a runner which stops sooner would miss it. */
    private void lateDefect() {
        var plain = traits.stream()
                .allMatch(trait -> trait instanceof Disruption
                        || trait instanceof LossLimit
                        || trait instanceof BackgroundErrors
                        || trait instanceof OnlyThroughService
                        || trait.equals(new RecoveryLimit(limit, false)));
        if (!plain || !fault.awaitsOneRecovery() || !sometimes(0.3)) {
            return;
        }
        traits.removeIf(Disruption.class::isInstance);
        var watched = Math.max(limit, AvailabilityTruth.QUIET);
        switch (random.nextInt(client.writes() ? 3 : 2)) {
            case 0 -> {
                var start = watched - between(1.5, 4);
                traits.add(new Disruption(failure(), fromInjection(start, start + limit + between(3, 10))));
            }
            case 1 -> {
                var recovered = limit - between(2, 5);
                var relapse = recovered + AvailabilityTruth.QUIET - between(2, 5);
                traits.add(new Disruption(Symptom.REFUSED, fromInjection(0, recovered)));
                traits.add(new Disruption(Symptom.REFUSED, fromInjection(relapse, relapse + between(3, 8))));
            }
            default -> traits.add(new Corruption(WriteDamage.LOST, rounded(watched - between(2, 4)), 1));
        }
    }

    private boolean sometimes(double probability) {
        return random.nextDouble() < probability;
    }

    private double between(double low, double high) {
        return rounded(random.nextDouble(low, high));
    }

    private static double rounded(double seconds) {
        return Math.round(10 * seconds) / 10.0;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
