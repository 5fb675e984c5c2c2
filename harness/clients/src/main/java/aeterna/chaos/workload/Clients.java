package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Kind;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Connector.Answer;
import aeterna.chaos.workload.Reader.Found;
import aeterna.chaos.workload.Workload.Running;
import aeterna.chaos.workload.queue.ConsumedEndpoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The clients of one kind at one endpoint: one opens a connection for each request, and one reuses connections. Immutable.
 *
 * <pre>AckedWrites.to(endpoint).every(ofMillis(200)).deadline(ofSeconds(5)).latencyLimit(ofSeconds(4))</pre>
 */
@API(status = STABLE)
public final class Clients implements Workload {
    /** The default request timeout. */
    public static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(2);

    /**
     * Linux keeps the port of a closed connection for a minute, and has about 28,000 ports. At this interval, a client's new connections
     * for reads and writes take 24,000.
     */
    @API(status = INTERNAL)
    public static final Duration SHORTEST_INTERVAL = Duration.ofMillis(5);

    /** Allows for requests that are past their deadline but still hold a connection, even at a low request rate. */
    private static final int LEAST_CAP = 24;

    /** A busy host can stall for this long. The in-flight limit must allow for the requests that become due meanwhile. */
    private static final Duration HICCUP = Duration.ofMillis(500);

    private static final int MOST_READ_BACK_REQUESTS = 128;

    private final Kind kind;
    private final Endpoint endpoint;
    private final Optional<Reader> reader;
    private final Function<Connection, Optional<Duration>> spacing;
    private final Duration deadline;
    private final Optional<Duration> latencyLimit;
    private final Optional<Duration> expiry;

    private Clients(
            Kind kind,
            Endpoint endpoint,
            Optional<Reader> reader,
            Function<Connection, Optional<Duration>> spacing,
            Duration deadline,
            Optional<Duration> latencyLimit,
            Optional<Duration> expiry) {
        this.expiry = expiry;
        this.kind = kind;
        this.endpoint = endpoint;
        this.reader = reader;
        this.spacing = spacing;
        this.deadline = deadline;
        this.latencyLimit = latencyLimit;
    }

    /** With the default timing. Writes are read back through the same endpoint. */
    static Clients of(Kind kind, Endpoint endpoint) {
        return new Clients(
                kind,
                endpoint,
                Optional.empty(),
                connection -> Optional.empty(),
                DEFAULT_DEADLINE,
                Optional.empty(),
                Optional.empty());
    }

    /** Sets the request interval of each client, at least 5 ms. A shorter interval measures outages more precisely. */
    public Clients every(Duration time) {
        if (time.compareTo(SHORTEST_INTERVAL) < 0) {
            throw new IllegalArgumentException(
                    "the request interval of a client must be at least " + SHORTEST_INTERVAL.toMillis()
                            + " ms, because its new connections would otherwise use up the local ports");
        }
        return spaced(connection -> time);
    }

    /** Sets the request timeout. */
    public Clients deadline(Duration time) {
        requirePositive("deadline", time);
        return new Clients(kind, endpoint, reader, spacing, time, latencyLimit, expiry).checked();
    }

    /** Counts slower responses as bad requests. The limit cannot exceed the deadline, so set a longer deadline first. */
    public Clients latencyLimit(Duration time) {
        requirePositive("latency limit", time);
        return new Clients(kind, endpoint, reader, spacing, deadline, Optional.of(time), expiry).checked();
    }

    /**
     * Declares that the store deletes each record that long after it was written. Older keys may then be missing.
     *
     * @throws IllegalStateException if these clients do not write
     */
    public Clients expiry(Duration time) {
        requirePositive("expiry", time);
        if (kind != Kind.WRITE) {
            throw new IllegalStateException("expiry() needs clients that write: use AckedWrites.to(endpoint)");
        }
        return new Clients(kind, endpoint, reader, spacing, deadline, latencyLimit, Optional.of(time));
    }

    /**
     * These writing clients, and as many that read the written keys with the same timing. Reads and writes recover separately.
     *
     * @throws IllegalStateException if these clients do not write
     */
    public Workload withReads() {
        if (kind != Kind.WRITE) {
            throw new IllegalStateException("withReads() needs clients that write: use AckedWrites.to(endpoint)");
        }
        return new DerivedWorkload(this, " (with reads)", clients -> clients::startWithReads);
    }

    private Running startWithReads(Timekeeper time, Recorder recorder) {
        var keys = new WrittenKeys();
        var traits = endpoint.traits();
        return withConsumer(
                time,
                recorder,
                clients -> Workload.together(
                        clients.streams(ClientOperation.WRITE, traits.shareOf(Kind.WRITE), keys::writing),
                        clients.streams(ClientOperation.READ_KEY, traits.shareOf(Kind.READ), keys::reading)));
    }

    /** Sets a request interval for each type of connection. */
    @API(status = INTERNAL)
    public Clients spaced(Function<Connection, Duration> times) {
        return new Clients(kind, endpoint, reader, times.andThen(Optional::of), deadline, latencyLimit, expiry);
    }

    @Override
    @API(status = INTERNAL)
    public Clients atRate(int percent) {
        return spaced(connection ->
                spacing(connection, endpoint.traits()).multipliedBy(100).dividedBy(percent));
    }

    @Override
    @API(status = INTERNAL)
    public Clients lowered(RateCut cut) {
        var changes = Arrays.stream(Connection.values())
                .filter(connection ->
                        cut.declaredRates() || spacing.apply(connection).isEmpty())
                .map(connection -> spacing(connection, EndpointTraits.DEFAULT))
                .anyMatch(interval -> !cut.applyTo(interval).equals(interval));
        return changes ? spaced(connection -> cut.applyTo(spacing(connection, endpoint.traits()))) : this;
    }

    Clients readBackBy(Reader other) {
        return new Clients(kind, endpoint, Optional.of(other), spacing, deadline, latencyLimit, expiry);
    }

    /** Clients with the same timing, whose writes are measured and not read back. */
    Workload uncheckedWrites() {
        return new DerivedWorkload(
                this,
                " (unchecked writes)",
                clients ->
                        clients.streams(ClientOperation.UNCHECKED_WRITE, endpoint.traits(), UnaryOperator.identity()));
    }

    /** Only the client that reuses connections, with that number appended to its name. */
    Workload reusing(int number) {
        return new DerivedWorkload(
                this,
                " (reused connections only)",
                clients -> clients.one(
                        operation(), Connection.REUSED, " " + number, endpoint.traits(), UnaryOperator.identity()));
    }

    /** A workload that is built from these clients when it starts, so that it follows their rate. */
    private record DerivedWorkload(Clients clients, String variant, Function<Clients, Workload> build)
            implements Workload {
        @Override
        public Running start(Timekeeper time, Recorder recorder) {
            return build.apply(clients).start(time, recorder);
        }

        @Override
        public Workload atRate(int percent) {
            return new DerivedWorkload(clients.atRate(percent), variant, build);
        }

        @Override
        public Workload lowered(RateCut cut) {
            return new DerivedWorkload(clients.lowered(cut), variant, build);
        }

        @Override
        public String toString() {
            return clients + variant;
        }
    }

    private static void requirePositive(String what, Duration time) {
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("the " + what + " of a client must be above zero, not " + time);
        }
    }

    private Clients checked() {
        if (latencyLimit.filter(limit -> limit.compareTo(deadline) > 0).isPresent()) {
            throw new IllegalArgumentException("the latency limit of " + endpoint + " exceeds its deadline of "
                    + Words.of(deadline) + ": lower it, or call deadline() with a longer one first");
        }
        return this;
    }

    /** The endpoint is asked for its traits only now: it may not be reachable while a scenario is declared. */
    @Override
    @API(status = INTERNAL)
    public Running start(Timekeeper time, Recorder recorder) {
        return withConsumer(
                time, recorder, clients -> clients.streams(operation(), endpoint.traits(), UnaryOperator.identity()));
    }

    /** Starts the streams. If they write to a queue, a consumer runs for as long as they do. */
    private Running withConsumer(Timekeeper time, Recorder recorder, Function<Clients, Workload> streams) {
        if (kind != Kind.WRITE || endpoint.queue().isEmpty()) {
            return streams.apply(this).start(time, recorder);
        }
        var consumed = ConsumedEndpoint.start(endpoint, deadline, time, recorder);
        try {
            var clients = new Clients(kind, consumed, reader, spacing, deadline, latencyLimit, expiry);
            var all = Workload.together(streams.apply(clients), deliveries(consumed));
            return new RunningTogether(List.of(all.start(time, recorder))) {
                @Override
                public void close() {
                    try (consumed) {
                        super.close();
                    }
                }
            };
        } catch (RuntimeException failed) {
            consumed.close();
            throw failed;
        }
    }

    /** The consumer as a client. It keeps the pace of the writer that reuses connections. */
    private Workload deliveries(ConsumedEndpoint consumed) {
        var every = spacing(Connection.REUSED, endpoint.traits().shareOf(Kind.WRITE));
        var client = new Client(
                endpoint + " read deliveries",
                Kind.READ,
                Connection.REUSED,
                every,
                DEFAULT_DEADLINE,
                cap(DEFAULT_DEADLINE, every),
                "",
                "",
                DEFAULT_DEADLINE,
                "",
                "the delivery of acknowledged messages",
                Optional.empty(),
                endpoint.clientOrigin(),
                "client " + endpoint + " (deliveries)",
                false);
        return new OpenLoop(
                client,
                () -> (key, within) -> consumed.awaitDueMessages(within).thenApply(Clients::answer),
                Reader.none());
    }

    private Duration spacing(Connection connection, EndpointTraits traits) {
        return spacing.apply(connection).orElseGet(() -> defaultSpacing(connection, traits));
    }

    private ClientOperation operation() {
        return kind == Kind.WRITE ? ClientOperation.WRITE : ClientOperation.READ;
    }

    private Workload streams(ClientOperation operation, EndpointTraits traits, UnaryOperator<Connector> keys) {
        return Workload.together(Arrays.stream(Connection.values())
                .filter(connection -> connection == Connection.NEW || traits.reusesConnections())
                .map(connection -> one(operation, connection, "", traits, keys))
                .toArray(Workload[]::new));
    }

    @Override
    public String toString() {
        return Arrays.stream(Connection.values())
                .map(connection -> name(kind, connection))
                .collect(Collectors.joining(" and "));
    }

    private Workload one(
            ClientOperation operation,
            Connection connection,
            String suffix,
            EndpointTraits traits,
            UnaryOperator<Connector> keys) {
        var every = spacing(connection, traits);
        var cap = Math.min(traits.maxInFlight(), cap(deadline, every));
        var shown = operation == ClientOperation.UNCHECKED_WRITE ? Kind.WRITE : operation.kind();
        var client = new Client(
                name(shown, connection) + suffix,
                operation.kind(),
                connection,
                every,
                deadline,
                cap,
                "",
                "",
                latencyLimit.orElse(deadline),
                traits.caveat(),
                endpoint.describe(operation),
                expiry,
                endpoint.clientOrigin(),
                endpoint.clientOrigin().clientLabel(shown, connection),
                traits.reportsDisconnects(),
                shown == Kind.WRITE);
        return new OpenLoop(
                client,
                () -> keys.apply(connector(operation, endpoint, connection)),
                operation != ClientOperation.WRITE ? Reader.none() : reader.orElseGet(() -> throughEndpoint(every)));
    }

    /** How many requests may be in flight: all that start within one deadline, and some more. */
    @API(status = INTERNAL)
    public static int cap(Duration deadline, Duration spacing) {
        return (int) Math.max(LEAST_CAP, deadline.plus(HICCUP).dividedBy(spacing));
    }

    private Reader throughEndpoint(Duration every) {
        // Reads at least twice as fast as the keys were written, even if every answer takes the whole deadline.
        var concurrency = (int) Math.min(MOST_READ_BACK_REQUESTS, 2 * (deadline.dividedBy(every) + 1));
        var saved = endpoint.savedValues();
        return new Reader() {
            @Override
            public Optional<SavedValues> savedValues() {
                return saved;
            }

            @Override
            public List<Found> read(String prefix) throws Exception {
                return found(endpoint, prefix, key -> true);
            }

            @Override
            public List<Found> readAgain(String prefix, Set<String> missing) throws Exception {
                return found(endpoint, prefix, missing::contains);
            }

            @Override
            public List<Found> readStored(String prefix, Set<String> keys) throws Exception {
                var store = endpoint instanceof ConsumedEndpoint consumed ? consumed.delegate() : endpoint;
                return found(store, prefix, keys::contains);
            }

            @Override
            public Optional<KeyLookup> lookup() {
                return endpoint.lookup();
            }

            @Override
            public boolean keepsKeys() {
                return endpoint.keepsKeys();
            }

            @Override
            public void forget(String prefix) {
                endpoint.forget(prefix);
            }

            @Override
            public Optional<Replicas> replicas() {
                return endpoint.replicas();
            }

            private List<Found> found(Endpoint store, String prefix, Predicate<String> wanted) throws Exception {
                return List.of(
                        new Found("through the " + endpoint, true, store.storedKeys(prefix, wanted, concurrency)));
            }
        };
    }

    private String name(Kind requests, Connection connection) {
        return endpoint.clientOrigin().clientName(requests, connection);
    }

    /**
     * New connections are sent less often, because each login loads the database. With a long deadline the interval grows, so that requests
     * are not shed at the endpoint's in-flight limit.
     */
    private Duration defaultSpacing(Connection connection, EndpointTraits traits) {
        var usual = Duration.ofMillis(connection == Connection.NEW ? 100 : 50);
        var needed = deadline.dividedBy(traits.maxInFlight());
        return deadline.compareTo(DEFAULT_DEADLINE) > 0 && needed.compareTo(usual) > 0 ? needed : usual;
    }

    private static Connector connector(ClientOperation operation, Endpoint endpoint, Connection connection) {
        ClientSession clientSession;
        try {
            clientSession = endpoint.open(connection);
        } catch (Exception closed) {
            throw new Problem(
                    "the clients cannot connect to the " + endpoint + ": " + closed.getMessage(),
                    "Check its pods with `./chaos status`.",
                    closed);
        }
        return new Connector() {
            @Override
            public CompletionStage<Answer> send(String key, Duration deadline) {
                var reply = switch (operation) {
                    case WRITE -> clientSession.write(key, deadline);
                    case UNCHECKED_WRITE ->
                        clientSession.writeUnchecked(key, deadline).ofRead();
                    case READ_KEY -> clientSession.readKey(key, deadline);
                    case READ -> clientSession.read(deadline);
                };
                return clientSession.deliver(reply).thenApply(Clients::answer);
            }

            @Override
            public void endBaseline(ClientNotices notices) {
                clientSession.endBaseline(notices);
            }

            @Override
            public Optional<LocalPorts> localPorts() {
                return clientSession.localPorts();
            }

            @Override
            public void close() {
                clientSession.close();
            }
        };
    }

    private static Answer answer(Reply reply) {
        return new Answer(
                reply.outcome(),
                reply.error(),
                reply.instance(),
                reply.timeline(),
                reply.readResult(),
                "",
                reply.disconnect());
    }
}
