package aeterna.chaos.simulation;

import static aeterna.chaos.simulation.WorldExperiment.seconds;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.RaisedLatency;
import aeterna.chaos.simulation.truth.Trait.StrayError;
import aeterna.chaos.simulation.truth.Trait.Symptom;
import aeterna.chaos.simulation.truth.Trait.Victims;
import aeterna.chaos.simulation.truth.Trait.WrongRecords;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.simulation.truth.World.WorldClient;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** The Service in front of a world's replicas. It routes each request, and applies the outages to it. */
final class WorldService {
    private static final Reply OK = Reply.ok("", 0);
    private static final Reply REFUSED = Reply.fail("connection refused");
    private static final Reply TIMEOUT = Reply.unknown("timeout");
    private static final Duration BLOCKED_POLL = Duration.ofMillis(10);

    private final WorldClient client;
    private final WorldFault fault;
    private final WorldData data;
    private final Timekeeper time;
    private final long seed;
    private final SplittableRandom random;
    private final List<Disruption> disruptions;
    private final Deque<StrayError> strays;
    private final List<WrongRecords> wrong;
    private final double noise;
    private final RaisedLatency raised;
    private final Map<Disruption, List<Runnable>> blocked = new HashMap<>();

    /** The number of requests so far, by operation and connection type. */
    private final Map<Map.Entry<Op.Kind, Op.Connection>, Integer> requests = new HashMap<>();

    WorldService(World world, WorldFault fault, WorldPods pods, Timekeeper time) {
        this.fault = fault;
        this.time = time;
        client = world.client();
        data = new WorldData(world, fault, pods, time);
        seed = world.seed();
        random = new SplittableRandom(seed);
        disruptions = world.all(Disruption.class);
        strays = new ArrayDeque<>(world.all(StrayError.class));
        wrong = world.all(WrongRecords.class);
        noise = world.noise();
        raised = world.first(RaisedLatency.class).orElse(new RaisedLatency(0, 0));
    }

    WorldData data() {
        return data;
    }

    /** The replica that a new connection reaches. */
    int route() {
        return random.nextInt(data.readyReplicas());
    }

    /** Whether a background error hits the next request. */
    boolean failsAtRandom() {
        return random.nextDouble() < noise;
    }

    /** The reply comes no later than the client's deadline. */
    CompletableFuture<Reply> send(Op.Kind kind, Op.Connection connection, String key) {
        var number = requests.merge(Map.entry(kind, connection), 1, Integer::sum) - 1;
        // A request's luck does not depend on other requests, so that a worse world hits at least the same ones.
        var luck = new SplittableRandom(seed
                        + ((4L * number + (kind == Op.Kind.WRITE ? 2 : 0) + (connection == Op.Connection.NEW ? 1 : 0))
                                << 32))
                .split();
        var noisy = luck.nextDouble() < noise;
        var draw = luck.nextDouble();
        var replica = connection == Op.Connection.NEW ? luck.nextInt(data.readyReplicas()) : 0;
        var request = new ServiceRequest(kind, key, replica);
        if (request.readsKey()
                && wrong.stream().anyMatch(period -> fault.now() >= period.from() && fault.now() < period.until())) {
            request.answer(Reply.wrong("the record of another customer"), client.latency());
            return request.reply;
        }
        for (var disruption : disruptions) {
            if (fault.within(disruption.period())
                    && (disruption.symptom() != Symptom.NOT_FOUND || request.readsKey())
                    && exposed(disruption.victims(), kind, connection, replica)
                    && picked(disruption, number, draw)) {
                disrupt(request, disruption);
                return request.reply;
            }
        }
        if (noisy || strays.removeIf(stray -> fault.now() >= stray.at())) {
            request.answer(REFUSED, client.latency());
        } else {
            var slow = fault.now() >= 0 && fault.now() < raised.until() && evenlyPicked(raised.share(), number);
            request.process(slow ? raised.latency() : client.latency());
        }
        return request.reply;
    }

    private boolean exposed(Victims victims, Op.Kind kind, Op.Connection connection, int replica) {
        return switch (victims) {
            case ALL -> true;
            case READS -> kind == Op.Kind.READ;
            case WRITES -> kind == Op.Kind.WRITE;
            case NEW_CONNECTIONS -> connection == Op.Connection.NEW;
            case REUSED_CONNECTIONS -> connection == Op.Connection.REUSED;
            case FIRST_REPLICA -> replica == 0;
            case LAST_REPLICA -> replica == data.readyReplicas() - 1;
        };
    }

    private static boolean picked(Disruption disruption, long number, double draw) {
        return disruption.random() ? draw < disruption.share() : evenlyPicked(disruption.share(), number);
    }

    private static boolean evenlyPicked(double share, long number) {
        return Math.floor((number + 1) * share + 1e-9) > Math.floor(number * share + 1e-9);
    }

    private void disrupt(ServiceRequest request, Disruption disruption) {
        switch (disruption.symptom()) {
            case REFUSED -> request.answer(REFUSED, client.latency());
            case NOT_FOUND -> request.answer(Reply.found(false), client.latency());
            case DROPPED -> request.timeOut();
            case SLOW -> request.process(1.5 * client.latencyLimit());
            case BLOCKED -> {
                request.timeOut();
                if (blocked.putIfAbsent(disruption, new ArrayList<>()) == null) {
                    releaseAfter(disruption);
                }
                blocked.get(disruption).add(() -> request.process(client.latency()));
            }
        }
    }

    /** It polls, because the runner decides when a fault is removed. */
    private void releaseAfter(Disruption disruption) {
        if (fault.within(disruption.period())) {
            time.at(time.nanos() + BLOCKED_POLL.toNanos(), () -> releaseAfter(disruption));
        } else {
            blocked.remove(disruption).forEach(Runnable::run);
        }
    }

    private final class ServiceRequest {
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private final long deadline = time.nanos() + seconds(client.deadline()).toNanos();
        private final Op.Kind kind;
        private final String key;
        private final int replica;

        ServiceRequest(Op.Kind kind, String key, int replica) {
            this.replica = replica;
            this.kind = kind;
            this.key = key;
        }

        boolean readsKey() {
            return kind == Op.Kind.READ && !key.isEmpty();
        }

        void process(double latency) {
            var inTime = time.nanos() + seconds(latency).toNanos() < deadline;
            if (inTime && readsKey()) {
                answer(Reply.found(data.copies(key, replica) > 0), latency);
            } else if (inTime) {
                answer(kind == Op.Kind.READ || data.write(key, true) ? OK : REFUSED, latency);
            } else if (!reply.isDone()) {
                timeOut();
                if (kind == Op.Kind.WRITE) {
                    data.write(key, false);
                }
            }
        }

        void answer(Reply answer, double latency) {
            time.at(time.nanos() + seconds(latency).toNanos(), () -> reply.complete(answer));
        }

        void timeOut() {
            time.at(deadline, () -> reply.complete(kind == Op.Kind.READ ? TIMEOUT.ofRead() : TIMEOUT));
        }
    }
}
