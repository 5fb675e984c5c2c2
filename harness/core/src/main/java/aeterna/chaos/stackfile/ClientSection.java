package aeterna.chaos.stackfile;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientProtocol.Authentication;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.http.ClientHeader;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses one entry of {@code clients}, and rejects every setting that would have no effect. */
public final class ClientSection {
    /** An outage shorter than the deadline shows only as slow responses, and every request may hold a thread for that long. */
    private static final Duration MAX_DEADLINE = Duration.ofSeconds(30);

    /** The default resolves an outage of a second, and is light enough for two CPUs. */
    static final Key<Duration> EVERY = Key.optional(
                    "every",
                    ValueType.duration(),
                    "The interval between requests; at least " + Clients.SHORTEST_INTERVAL.toMillis() + " ms."
                            + " A client sends two such streams: one opens a new connection for each request, and one"
                            + " reuses connections. A long deadline raises the default, and so does a host that is short of CPUs.")
            .withDefault("100ms");

    private static final Key<Duration> DEADLINE = Key.optional(
                    "deadline",
                    ValueType.duration(),
                    "The timeout of a request; at most " + Words.of(MAX_DEADLINE) + ".")
            .withDefault(Clients.DEFAULT_DEADLINE.toSeconds() + "s");
    private static final Key<Duration> LATENCY_LIMIT = Key.optional(
            "latencyLimit",
            ValueType.duration(),
            "A slower response counts as a bad request. The deadline is its default and its maximum.");

    private static final List<Key<?>> CREDENTIALS = List.of(
            ClientKeys.SECRET,
            ClientKeys.CONFIG_MAP,
            ClientKeys.CREDENTIALS_FROM,
            ClientKeys.USERNAME,
            ClientKeys.USERNAME_KEY,
            ClientKeys.PASSWORD_KEY);
    private static final Map<Key<?>, Feature> NEEDS = Map.of(
            ClientKeys.TLS,
            Feature.TLS,
            ClientHeader.HEADERS,
            Feature.HEADERS,
            InstancesSpec.INSTANCES,
            Feature.REGISTERS,
            ClientKeys.EXPIRY,
            Feature.WRITES);

    /** The keys that belong to no single protocol. */
    public static final List<Key<?>> SHARED_KEYS = Stream.concat(
                    Stream.<Key<?>>of(
                            EVERY,
                            DEADLINE,
                            LATENCY_LIMIT,
                            ClientKeys.EXPIRY,
                            ClientKeys.TLS,
                            ClientHeader.HEADERS,
                            InstancesSpec.INSTANCES),
                    CREDENTIALS.stream())
            .toList();

    private ClientSection() {}

    /** The built-in protocols, and those on the class path. */
    public static Registry<ClientProtocol> protocols() {
        var reserved = new ArrayList<>(names(SHARED_KEYS));
        // It marks a container client.
        reserved.add("image");
        var protocols = Registry.load(ClientProtocol.class, BuiltInProtocols.ALL, reserved);
        for (var protocol : protocols.all()) {
            for (var key : names(protocol.keys())) {
                if (reserved.contains(key) || protocols.find(key).isPresent()) {
                    throw new Problem(
                            "the key '" + key + "' of " + Registry.origin(protocol) + " is "
                                    + protocols
                                            .find(key)
                                            .map(other -> "the name of " + Registry.origin(other))
                                            .orElse("reserved"),
                            "Rename it in the extension.");
                }
            }
        }
        return protocols;
    }

    /** The protocols with a feature, for messages: {@code postgres or redis}. */
    static String protocolsWith(Feature feature, String separator) {
        return protocols().all().stream()
                .filter(protocol -> protocol.features().contains(feature))
                .map(ClientProtocol::name)
                .collect(Collectors.joining(separator));
    }

    /** All keys that a client of the protocol takes, the address first. */
    public static List<Key<?>> keysOf(ClientProtocol protocol) {
        var keys = new ArrayList<Key<?>>();
        keys.add(Key.required(protocol.name(), ValueType.text().named("address"), protocol.description()));
        SHARED_KEYS.stream()
                .filter(key -> !NEEDS.containsKey(key) || protocol.features().contains(NEEDS.get(key)))
                .filter(key -> !CREDENTIALS.contains(key) || protocol.authentication() != Authentication.NONE)
                .forEach(keys::add);
        keys.addAll(protocol.keys());
        return keys;
    }

    /** Parses a client. {@code namespace} is the stack's, or empty if the file's value is invalid. */
    public static ClientSpec read(String name, Yaml value, Optional<String> namespace) {
        var protocol = protocol(name, value);
        var place = value.get(protocol.name());
        var address = ClientAddress.read(place, protocol, namespace);
        var client = Arguments.among(value, keysOf(protocol));
        var tls = client.find(ClientKeys.TLS)
                .orElse(address.tls() ? Optional.of(ClientKeys.DEFAULT_TLS) : Optional.empty());
        if (tls.isEmpty() && address.tls()) {
            throw client.problem(
                    ClientKeys.TLS,
                    "'tls' is false, but the client's protocol requires TLS",
                    "Remove it. To skip verification, use tls: {verify: false}.");
        }
        validateCredentials(client, protocol, tls);
        ClientHeader.validate(client, protocol);
        ValueType.checkAt(place, () -> protocol.validate(address.path(), client));
        var deadline = deadline(client);
        return new ClientSpec(
                name,
                protocol,
                address,
                place,
                client,
                tls,
                every(client, protocol, deadline),
                deadline,
                latencyLimit(client, deadline),
                ClientSpec.secretsOf(client, tls, namespace),
                Optional.empty());
    }

    /** Finds the client's protocol, and rejects the keys that it does not take. */
    private static ClientProtocol protocol(String name, Yaml value) {
        if (!value.isMapping()) {
            throw value.problem(
                    "the client '" + name + "' has no protocol", "Write it as " + name + ": {http: \"web:8080/\"}.");
        }
        var protocols = protocols();
        var known = protocols.all().stream()
                .flatMap(protocol -> names(keysOf(protocol)).stream())
                .collect(Collectors.toSet());
        var choice = "Specify one of " + String.join(", ", protocols.names())
                + ", such as http: \"web:8080/\". For any other protocol, pass its jar with"
                + " --extension (docs/guides/java.md), or use a container client (docs/guides/custom-clients.md).";
        var unknown =
                value.keys().stream().filter(key -> !known.contains(key.text())).findFirst();
        if (unknown.isPresent()
                && Collections.disjoint(protocols.names(), value.map().keySet())) {
            var key = unknown.get().text();
            throw unknown.get()
                    .problem(
                            "the protocol '" + key + "' is not supported",
                            (Nearest.to(key, known).isEmpty() ? "" : Nearest.remedy(key, known) + " ") + choice);
        }
        var client = Section.of(value, known);
        var stated = protocols.all().stream()
                .filter(protocol -> client.has(protocol.name()))
                .toList();
        if (stated.size() != 1) {
            throw value.problem(
                    "the client '" + name + "' has " + (stated.isEmpty() ? "no protocol" : "more than one protocol"),
                    choice);
        }
        var protocol = stated.get(0);
        for (var key : value.map().keySet()) {
            if (client.has(key) && !names(keysOf(protocol)).contains(key)) {
                throw client.get(key)
                        .problem("'" + key + "' does not apply to " + protocol.name() + " clients", "Remove it.");
            }
        }
        return protocol;
    }

    private static List<String> names(List<Key<?>> keys) {
        return keys.stream().map(Key::name).toList();
    }

    private static void validateCredentials(Arguments client, ClientProtocol protocol, Optional<Arguments> tls) {
        var sources = ClientKeys.loginSources(client);
        if (sources.size() > 1) {
            throw client.problem(
                    sources.get(1),
                    "both '" + sources.get(0) + "' and '" + sources.get(1) + "' are set",
                    "Keep one of them.");
        }
        ClientKeys.requireLogin(client, ClientKeys.USERNAME_KEY, ClientKeys.PASSWORD_KEY);
        if (protocol.authentication() != Authentication.REQUIRED
                || tls.filter(settings -> settings.has(ClientKeys.CERTIFICATE)).isEmpty()) {
            ClientKeys.requireLogin(client, ClientKeys.USERNAME);
        }
        if (client.has(ClientKeys.USERNAME) && client.has(ClientKeys.USERNAME_KEY)) {
            throw client.problem(
                    ClientKeys.USERNAME_KEY, "both 'username' and 'usernameKey' are set", "Keep one of them.");
        }
    }

    private static Duration deadline(Arguments client) {
        var deadline = client.get(DEADLINE);
        if (deadline.compareTo(MAX_DEADLINE) > 0) {
            throw client.problem(
                    DEADLINE,
                    "the deadline of " + client.place(DEADLINE).text() + " is too long",
                    "Use at most " + MAX_DEADLINE.toSeconds() + "s.");
        }
        return deadline;
    }

    private static Duration latencyLimit(Arguments client, Duration deadline) {
        var limit = client.find(LATENCY_LIMIT).orElse(deadline);
        if (limit.compareTo(deadline) > 0) {
            var value = client.place(LATENCY_LIMIT);
            throw value.problem(
                    "the latency limit of " + value.text() + " exceeds the deadline of " + Words.of(deadline),
                    "Lower it, or set deadline: " + value.text() + " or more.");
        }
        return limit;
    }

    /** A stated deadline means that responses may take that long, so all requests that start meanwhile must fit under the cap. */
    private static Duration every(Arguments client, ClientProtocol protocol, Duration deadline) {
        var every = client.get(EVERY);
        if (every.compareTo(Clients.SHORTEST_INTERVAL) < 0) {
            throw client.problem(
                    EVERY,
                    "the harness cannot send a request every "
                            + client.place(EVERY).text() + ", because the new connections would use up the local ports",
                    "Use every: " + Clients.SHORTEST_INTERVAL.toMillis()
                            + "ms or more. For more traffic, add 'load' (docs/guides/custom-clients.md).");
        }
        var cap = protocol.features().contains(Feature.LIMITED_CONNECTIONS)
                ? EndpointTraits.DATABASE_IN_PROBE
                : EndpointTraits.DEFAULT.maxInFlight();
        var shortest = Duration.ofMillis((deadline.toMillis() + cap - 1) / cap);
        if (!client.has(DEADLINE) || every.compareTo(shortest) >= 0) {
            return every;
        }
        if (client.has(EVERY)) {
            throw client.problem(
                    EVERY,
                    "with a deadline of " + Words.of(deadline) + ", this interval needs more than " + cap
                            + " connections at once",
                    "Use every: " + shortest.toMillis() + "ms or more, or a shorter deadline.");
        }
        return shortest;
    }
}
