package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiCalls;
import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.ParallelReads;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An HTTP client without {@code write} whose records come from an OpenAPI document. Each key belongs to one kind of record. */
final class ApiEndpoint implements ForwardingEndpoint, CustomEndpoint {
    private final HttpPlanEndpoint client;
    private final SavedValues saved = new SavedValues();
    private final ApiCalls calls;

    /** Those of the current experiment. */
    private volatile List<HttpPlanEndpoint> kinds = List.of();

    /** By the prefix of a writer's keys. A later experiment reads old keys, and may have other kinds. */
    private final Map<String, List<HttpPlanEndpoint>> kindsByWriter = new ConcurrentHashMap<>();

    ApiEndpoint(HttpPlanEndpoint client, List<String> ignored, boolean expires) {
        this.client = client;
        calls = new HttpApiCalls(
                client,
                ignored,
                (discovery, changes, presenceOnly, time) -> kinds = new GeneratedRecords(
                                client,
                                discovery,
                                changes,
                                new GeneratedRecords.RecordRules(ignored, presenceOnly, expires, saved))
                        .proven(time));
    }

    @Override
    public HttpPlanEndpoint delegate() {
        return client;
    }

    @Override
    public Optional<ApiCalls> apiCalls() {
        return Optional.of(calls);
    }

    private static String writerOf(String key) {
        return key.substring(0, key.lastIndexOf('-') + 1);
    }

    private Optional<HttpPlanEndpoint> kindOf(String key) {
        // The hash codes of consecutive keys would follow a pattern.
        return Optional.ofNullable(kindsByWriter.get(writerOf(key)))
                .map(all -> all.get((int) (Long.parseLong(Placeholder.INT.of(key)) % all.size())));
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return new ApiSession(client.connection(connection));
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return storedKeys(prefix, key -> true, ParallelReads.DEFAULT_CONCURRENCY);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        var stored = new HashMap<String, Integer>();
        IOException failure = null;
        // Each kind must see its own errors, to tell how long they have lasted.
        for (var kind : kindsByWriter.getOrDefault(writerOf(prefix), List.of())) {
            try {
                stored.putAll(kind.storedKeys(prefix, wanted, concurrency));
            } catch (IOException unread) {
                failure = unread;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return stored;
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return lookup(HttpPlanEndpoint::lookup);
    }

    @Override
    public Optional<KeyLookup> lookupAt(String address) {
        return lookup(kind -> kind.lookupAt(address));
    }

    private Optional<KeyLookup> lookup(Function<HttpPlanEndpoint, Optional<KeyLookup>> ofKind) {
        return Optional.of(keys -> {
            var found = new HashMap<String, Boolean>();
            for (var group :
                    keys.stream().collect(Collectors.groupingBy(this::kindOf)).entrySet()) {
                if (group.getKey().isPresent()) {
                    found.putAll(
                            ofKind.apply(group.getKey().get()).orElseThrow().find(group.getValue()));
                }
            }
            return found;
        });
    }

    @Override
    public void forget(String prefix) {
        kindsByWriter.getOrDefault(writerOf(prefix), List.of()).forEach(kind -> kind.forget(prefix));
    }

    @Override
    public Optional<SavedValues> savedValues() {
        return Optional.of(saved);
    }

    @Override
    public EndpointTraits traits() {
        return kinds.stream().findFirst().orElse(client).traits();
    }

    @Override
    public String describe(ClientOperation operation) {
        if (operation == ClientOperation.READ || kinds.size() < 2) {
            return (operation == ClientOperation.READ || kinds.isEmpty() ? client : kinds.get(0)).describe(operation);
        }
        // A list of the operations would blame those that work too.
        return operation == ClientOperation.READ_KEY ? "reads of generated records" : "generated writes";
    }

    @Override
    public Duration timeout() {
        return client.timeout();
    }

    @Override
    public String toString() {
        return client.toString();
    }

    /** All kinds share its connections, as the requests of one user do. */
    private final class ApiSession implements ClientSession {
        private final HttpOnce http;
        private final ClientSession polls;
        private final List<HttpPlanEndpoint> own = kinds;
        private final Map<HttpPlanEndpoint, ClientSession> sessions = new ConcurrentHashMap<>();

        ApiSession(HttpOnce http) {
            this.http = http;
            polls = client.open(http);
        }

        private ClientSession of(HttpPlanEndpoint kind) {
            return sessions.computeIfAbsent(kind, any -> kind.open(http));
        }

        @Override
        public Reply write(String key, Duration within) {
            if (own.isEmpty()) {
                return Reply.fail(
                        "its writes are generated only for the clients of the stack file: use stack.clients()");
            }
            kindsByWriter.putIfAbsent(writerOf(key), own);
            return of(kindOf(key).orElseThrow()).write(key, within);
        }

        @Override
        public Reply readKey(String key, Duration within) {
            return kindOf(key).map(kind -> of(kind).readKey(key, within)).orElseGet(() -> read(within));
        }

        @Override
        public Reply read(Duration within) {
            return polls.read(within);
        }

        @Override
        public void endBaseline(ClientNotices notices) {
            polls.endBaseline(notices);
            own.forEach(kind -> of(kind).endBaseline(notices));
        }

        @Override
        public Optional<LocalPorts> localPorts() {
            return polls.localPorts();
        }

        @Override
        public void close() {
            sessions.values().forEach(ClientSession::close);
            polls.close();
        }
    }
}
