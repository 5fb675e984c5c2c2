package aeterna.chaos.mutation;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.WrittenKeys;
import aeterna.chaos.workload.container.ContainerClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A store with a primary that misbehaves as it is told. Of several rules for a request, the last one counts. */
public final class SimulatedStore {
    private static final Duration PROMPT = Duration.ofMillis(3);

    private final String name;
    private final ClientNaming naming;
    private final SimulatedFault fault;
    private final Timekeeper time;
    private final RandomGenerator random = new SplittableRandom(1);
    private final Map<String, Integer> rows = new TreeMap<>();
    private final Map<String, Long> storedAt = new HashMap<>();
    private final List<Map.Entry<When, Connector.Answer>> answers = new ArrayList<>();
    private final List<Map.Entry<When, Duration>> latencies = new ArrayList<>();
    private final List<Map.Entry<When, Integer>> copies = new ArrayList<>();
    private final WrittenKeys written = new WrittenKeys();
    private BiPredicate<String, When.SimulatedMoment> hidden = (key, moment) -> false;
    private boolean readsKeys;
    private Duration lag = Duration.ZERO;
    private boolean readable = true;
    private boolean streams;
    private Optional<Entry.RestorePoint> restorePoint = Optional.empty();
    private Duration spacing = Duration.ofMillis(100);
    private Duration deadline = Clients.DEFAULT_DEADLINE;
    private Duration latencyLimit = deadline;
    private SimulatedContainerClient container;

    SimulatedStore(String name, ClientNaming naming, SimulatedFault fault, Timekeeper time) {
        this.name = name;
        this.naming = naming;
        this.fault = fault;
        this.time = time;
    }

    public SimulatedStore refuses(When when) {
        return answers(when, Connector.Answer.fail("connection refused"));
    }

    /** Never answers: the client's deadline ends the request. */
    public SimulatedStore hangs(When when) {
        return answers(when, Connector.Answer.unknown("timeout")).takes(Duration.ofDays(1), when);
    }

    public SimulatedStore takes(Duration latency, When when) {
        latencies.add(Map.entry(when, latency));
        return this;
    }

    /** Answers as the second instance, on the next timeline. */
    public SimulatedStore promoted(When when) {
        return answers(when, Connector.Answer.ok(name + "-2", 2));
    }

    public SimulatedStore answers(When when, Connector.Answer answer) {
        answers.add(Map.entry(when, answer));
        return this;
    }

    /** Stores a write that often, whatever it answers: 0 loses it. */
    public SimulatedStore stores(int times, When when) {
        copies.add(Map.entry(when, times));
        return this;
    }

    /** The replica that is read back is that far behind. */
    public SimulatedStore lags(Duration behind) {
        lag = behind;
        return this;
    }

    /** Its reader asks for written keys, and its answers are checked. */
    public SimulatedStore readsKeys() {
        readsKeys = true;
        return this;
    }

    /** Answers "not found" for these keys, although it has them. */
    public SimulatedStore hides(Predicate<String> keys, When when) {
        hidden = (key, moment) -> keys.test(key) && when.test(moment);
        return readsKeys();
    }

    /** Answers with another key's record. */
    public SimulatedStore confusesKeys(When when) {
        return readsKeys()
                .answers(when, new Connector.Answer(Op.Outcome.FAIL, "another record", "", 0, Op.ReadResult.WRONG, ""));
    }

    /** The fault deletes all its data. */
    public SimulatedStore wiped() {
        fault.atInjection(rows::clear);
        return readsKeys();
    }

    public SimulatedStore unreadable() {
        readable = false;
        return this;
    }

    /** Sets a restore point. The restored copy ignores it, and has every write. */
    public Entry.RestorePoint restoredAt(long at) {
        restorePoint = Optional.of(new Entry.RestorePoint(at, name, time.wallTime()));
        return restorePoint.get();
    }

    public SimulatedStore askedEvery(Duration every) {
        spacing = every;
        return this;
    }

    /** Gives its clients another deadline and latency limit. */
    public SimulatedStore awaitedFor(Duration otherDeadline, Duration otherLimit) {
        deadline = otherDeadline;
        latencyLimit = otherLimit;
        return this;
    }

    /** Replaces its clients with one that holds a connection open, and loses it then. */
    public SimulatedStore disconnects(Disconnect kind, When when) {
        streams = true;
        return answers(
                when,
                new Connector.Answer(
                        Op.Outcome.FAIL, "simulated", "", 0, Op.ReadResult.UNCHECKED, "", Optional.of(kind)));
    }

    /** Replaces its clients with a container client that writes. */
    public SimulatedContainerClient inContainer() {
        container = new SimulatedContainerClient(this, fault, time);
        return container;
    }

    boolean readable() {
        return readable;
    }

    /** How many copies of a key a reader sees now. */
    int copies(String key) {
        return rows.containsKey(key) && time.since(storedAt.get(key)).compareTo(lag) >= 0 ? rows.get(key) : 0;
    }

    /** Its container client, or else a writer over new connections, one over a reused connection, and a reader. */
    Workload workload() {
        if (container != null) {
            var schedule = ContainerClient.schedule(name, Op.Kind.WRITE, container.rate(), deadline, latencyLimit);
            return new ContainerClient(name, schedule, container);
        }
        if (streams) {
            return client(Op.Kind.READ, Op.Connection.REUSED);
        }
        return Workload.together(
                client(Op.Kind.WRITE, Op.Connection.NEW),
                client(Op.Kind.WRITE, Op.Connection.REUSED),
                client(Op.Kind.READ, Op.Connection.NEW));
    }

    private Workload client(Op.Kind kind, Op.Connection connection) {
        var origin = naming.origin(name, connection);
        var client = new Client(
                naming.clientName(origin, kind, connection),
                kind,
                connection,
                spacing,
                deadline,
                Clients.cap(deadline, spacing),
                "",
                "",
                latencyLimit,
                "",
                "",
                Optional.empty(),
                origin,
                origin.clientLabel(kind, connection),
                streams);
        var sent = new AtomicLong();
        Connector connector =
                (key, within) -> send(key, fault.moment(sent.getAndIncrement(), connection, kind, random.nextDouble()));
        var keyed = kind == Op.Kind.WRITE ? written.writing(connector) : written.reading(connector);
        return new OpenLoop(
                client, () -> readsKeys ? keyed : connector, kind == Op.Kind.WRITE ? this::read : Reader.none());
    }

    CompletionStage<Connector.Answer> send(String key, When.SimulatedMoment moment) {
        var answer = last(answers, moment).orElseGet(() -> usualAnswer(key, moment));
        var times = last(copies, moment).orElse(answer.outcome() == Op.Outcome.OK ? 1 : 0);
        if (moment.kind() == Op.Kind.WRITE && times > 0) {
            rows.put(key, times);
            storedAt.put(key, time.nanos());
        }
        var latency = last(latencies, moment).orElse(PROMPT);
        var inTime = latency.compareTo(deadline) <= 0;
        var reply = new CompletableFuture<Connector.Answer>();
        time.at(
                time.nanos() + (inTime ? latency : deadline).toNanos(),
                () -> reply.complete(inTime ? answer : Connector.Answer.unknown("timeout")));
        return reply;
    }

    private Connector.Answer usualAnswer(String key, When.SimulatedMoment moment) {
        if (!readsKeys || moment.kind() == Op.Kind.WRITE) {
            return Connector.Answer.ok(name + "-1", 1);
        }
        var result = copies(key) > 0 && !hidden.test(key, moment) ? Op.ReadResult.FOUND : Op.ReadResult.ABSENT;
        return new Connector.Answer(Op.Outcome.OK, "", name + "-1", 1, result, "");
    }

    private List<Reader.Found> read(String prefix) throws IOException {
        if (!readable) {
            throw new IOException(name + " does not answer");
        }
        var visible = new TreeMap<>(rows);
        visible.keySet().removeIf(key -> !key.startsWith(prefix) || copies(key) == 0);
        var found = new ArrayList<>(List.of(new Reader.Found(name, true, visible)));
        restorePoint.ifPresent(point -> found.add(new Reader.Found(point.copy(), false, visible)));
        return found;
    }

    private static <T> Optional<T> last(List<Map.Entry<When, T>> rules, When.SimulatedMoment moment) {
        return rules.stream()
                .filter(rule -> rule.getKey().test(moment))
                .map(Map.Entry::getValue)
                .reduce((earlier, later) -> later);
    }
}
