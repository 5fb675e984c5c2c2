package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.AllowedLag;
import aeterna.chaos.simulation.truth.Trait.Anchor;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.EmptyReplica;
import aeterna.chaos.simulation.truth.Trait.Symptom;
import aeterna.chaos.simulation.truth.Trait.Victims;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.WorldClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * One uninterrupted outage of one stream of requests, with bounds on what that stream can measure.
 *
 * @param share the share of the stream's requests that it hits
 */
record TrueOutage(WorldClient client, Symptom symptom, double from, double until, double share, boolean random) {
    static final double WINDOW = 10;
    static final double BUDGET = 0.01;

    /** A request that waits this long counts like one that is refused. */
    private static final double BLOCKING = 2;

    /** Later parts of a flapping outage cannot change the verdict. */
    private static final double LONGEST_FLAPPING = 600;

    /** At least that share of the reads asks for a key that is too old to be lagging. */
    private static final double OLD_KEYS = 0.25;

    /** Shorter parts of a flapping outage are evident only together. */
    private static final double FAST_FLAP = 1;

    /**
     * The outages of each stream, in order. A stream is one operation over one connection type.
     *
     * @param least whether a fast flap hits as few requests as it can, or as many
     */
    static List<List<TrueOutage>> byStream(World world, boolean least) {
        var streams = new ArrayList<List<TrueOutage>>();
        for (var writes : world.client().writes() ? List.of(false, true) : List.of(false)) {
            for (var reused : world.client().type() == ClientType.BUILT_IN ? List.of(false, true) : List.of(true)) {
                streams.add(Stream.concat(world.all(Disruption.class).stream(), least ? Stream.empty() : refills(world))
                        .filter(disruption -> disruption.symptom() != Symptom.NOT_FOUND
                                || (world.client().writes() && !writes))
                        .flatMap(disruption ->
                                parts(world, disruption, exposure(world, disruption.victims(), writes, reused), least))
                        .sorted(Comparator.comparingDouble(TrueOutage::from))
                        .toList());
            }
        }
        return streams;
    }

    /** A Ready replica answers "not found" for the keys that it has not copied yet. How often depends on the keys that are read. */
    private static Stream<Disruption> refills(World world) {
        return world.all(EmptyReplica.class).stream()
                .filter(EmptyReplica::ready)
                .map(empty -> new Disruption(
                        Symptom.NOT_FOUND,
                        new ActivePeriod(0, Anchor.INJECTION, 0, empty.refill()),
                        empty.replicas() > 1 ? Victims.ALL : Victims.LAST_REPLICA,
                        1,
                        false));
    }

    private static double exposure(World world, Victims victims, boolean writes, boolean reused) {
        return switch (victims) {
            case ALL -> 1;
            case READS -> writes ? 0 : 1;
            case WRITES -> writes ? 1 : 0;
            case NEW_CONNECTIONS -> reused ? 0 : 1;
            case REUSED_CONNECTIONS -> reused ? 1 : 0;
            case FIRST_REPLICA -> reused ? 1 : 1.0 / world.replicas();
            case LAST_REPLICA -> reused && world.replicas() > 1 ? 0 : 1.0 / world.replicas();
        };
    }

    private static Stream<TrueOutage> parts(World world, Disruption disruption, double exposure, boolean least) {
        var period = disruption.period();
        var step = world.fault().steps().get(period.step());
        var from = period.from()
                + (period.anchor() == Anchor.REMOVAL ? world.fault().end(step) : step.at());
        // The keys of a young run are all within a long allowance for lag.
        var lag = world.first(AllowedLag.class).filter(any -> least && disruption.symptom() == Symptom.NOT_FOUND);
        var certainFrom = lag.map(allowed -> allowed.seconds() / OLD_KEYS).orElse(from);
        var until = period.until()
                + (period.anchor() == Anchor.INJECTION
                        ? step.at()
                        : world.fault().end(step));
        var on = period.on() > 0 ? period.on() : World.FOREVER;
        var share = exposure * disruption.share() * (least && disruption.symptom() == Symptom.NOT_FOUND ? OLD_KEYS : 1);
        if (on < FAST_FLAP) {
            var cycle = on + period.off();
            var requests = on * world.client().rate();
            var hit = Math.min(
                    1,
                    (least ? Math.floor(requests - 1e-6) : Math.ceil(requests + 1e-6))
                            / (cycle * world.client().rate()));
            return Stream.of(new TrueOutage(
                            world.client(),
                            disruption.symptom(),
                            Math.max(from, certainFrom),
                            least ? until - 2 * cycle : until,
                            share * hit,
                            share < 1))
                    .filter(outage -> outage.share() > 0 && certainFrom <= Math.max(from, outage.until()));
        }
        return DoubleStream.iterate(
                        from,
                        start -> share > 0 && start < Math.min(until, from + LONGEST_FLAPPING),
                        start -> start + on + period.off())
                .filter(start -> Math.min(until, start + on) > certainFrom)
                .mapToObj(start -> new TrueOutage(
                        world.client(),
                        disruption.symptom(),
                        Math.max(start, certainFrom),
                        Math.min(until, start + on),
                        share,
                        share < 1 && (disruption.random() || exposure < 1)));
    }

    TrueOutage endingBy(double end) {
        return new TrueOutage(client, symptom, from, Math.min(until, end), share, random);
    }

    /** The client's window, which has at least 100 requests. */
    double window() {
        return Math.max(WINDOW, client.spacing() / BUDGET);
    }

    /** The longest time between two requests that it hits. */
    private double gap() {
        return client.spacing() * (random ? SamplingError.longestGap(share) : Math.ceil(1 / share));
    }

    double earliestStart() {
        return from - client.spacing();
    }

    double latestStart() {
        return from + gap();
    }

    /** While other requests are answered, the last blocked ones are merely slow. */
    double earliestEnd() {
        return until - gap() - (share < 1 ? harmlessWait() : 0);
    }

    double latestEnd() {
        return until + client.spacing() + client.latency() + backlog();
    }

    private double harmlessWait() {
        return symptom == Symptom.BLOCKED ? Math.min(BLOCKING, client.latencyLimit()) : 0;
    }

    private double responseTime() {
        return switch (symptom) {
            case REFUSED, BLOCKED, NOT_FOUND -> 0;
            case DROPPED -> client.deadline();
            case SLOW -> Math.min(client.deadline(), 1.5 * client.latencyLimit());
        };
    }

    private boolean queues() {
        return client.serial() && symptom != Symptom.REFUSED && symptom != Symptom.NOT_FOUND;
    }

    /** A serial client finishes its slow request, and then needs up to a second for the queued ones. */
    private double backlog() {
        return queues() ? responseTime() + 1 : 0;
    }

    /** Whether it exceeds the budget of its windows, with more errors than a service within budget has by chance. */
    boolean evident() {
        var length = Math.min(until - from - (share < 1 ? harmlessWait() : 0), LONGEST_FLAPPING);
        return until - from >= harmlessWait() + 2 * gap()
                && fewestHits(Math.min(length, window())) > BUDGET * window() * client.rate()
                && fewestHits(length) > SamplingError.most(length * client.rate(), BUDGET);
    }

    private double fewestHits(double seconds) {
        var requests = Math.max(0, seconds) * client.rate();
        return random ? SamplingError.fewest(requests, share) : Math.floor(requests * share - 1e-6);
    }

    /** A blocked request that is answered within the latency limit is not an error. */
    private double errorsEnd() {
        return symptom == Symptom.BLOCKED ? until - client.latencyLimit() : until;
    }

    /**
     * A serial client queues requests behind a slow one. They may reach the service only after the outage, and are then errors only if
     * they waited beyond the latency limit.
     *
     * @param idle whether the client has no backlog at the start, so that it sends a request into the outage
     */
    double fewestErrors(double start, double end, boolean idle) {
        var busyUntil = idle ? Math.max(until, from + responseTime()) : until;
        var last = queues() ? Math.min(until, busyUntil - client.latencyLimit()) : errorsEnd();
        return Math.max(0, fewestHits(Math.min(end, last) - Math.max(start, from)));
    }

    double mostErrors(double start, double end) {
        var requests = Math.max(
                        0,
                        Math.min(end, errorsEnd() + client.latency() + backlog() + client.spacing())
                                - Math.max(start, from))
                * client.rate();
        if (queues()) {
            return Math.ceil(requests);
        }
        return random ? SamplingError.most(requests, share) : Math.ceil(requests * share);
    }
}
