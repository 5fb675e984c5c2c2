package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.TcpEndpoint.TcpExchange;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.model.Words;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Parses one entry of {@code clients}, and rejects every setting that would have no effect. */
final class ClientSection {
    static final Set<String> KEYS = Set.of(
            "http",
            "https",
            "grpc",
            "tls",
            "http2",
            "postgres",
            "redis",
            "tcp",
            "write",
            "read",
            "mentions",
            "headers",
            "secret",
            "username",
            "usernameKey",
            "passwordKey",
            "every",
            "deadline",
            "latencyLimit",
            "expect",
            "send",
            InstancesSpec.KEY);
    static final Set<String> WRITE_KEYS = Set.of("post", "put", "to", "expect");
    static final Set<String> EXPECT_KEYS = Set.of("status", "body");

    /** Resolves an outage of a second, and is light enough for two CPUs. */
    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(100);

    /** An outage shorter than the deadline shows only as slow responses, and every request may hold a thread for that long. */
    private static final Duration MAX_DEADLINE = Duration.ofSeconds(30);

    private static final List<String> PROTOCOLS = List.of("http", "https", "grpc", "postgres", "redis", "tcp");

    private static final String OTHER_PROTOCOLS =
            " For any other protocol, use a container client: see docs/container-clients.md.";

    private static final String ID = TemplateEndpoint.ID;

    private ClientSection() {}

    /** @param namespace the stack's namespace; empty if the file's value is invalid */
    static ClientSpec read(String name, Yaml value, Optional<String> namespace) {
        if (!value.isMapping()) {
            throw value.problem(
                    "the client '" + name + "' has no protocol", "Write it as " + name + ": {http: \"web:8080/\"}.");
        }
        for (var key : List.of("mysql", "kafka", "udp")) {
            if (value.find(key).isPresent()) {
                throw value.key(key)
                        .problem(
                                "the protocol '" + key + "' is not supported",
                                "Use one of " + String.join(", ", PROTOCOLS) + "." + OTHER_PROTOCOLS);
            }
        }
        var client = Section.of(value, KEYS);
        var protocols = PROTOCOLS.stream().filter(client::has).toList();
        if (protocols.size() != 1) {
            throw value.problem(
                    "the client '" + name + "' has " + (protocols.isEmpty() ? "no protocol" : "more than one protocol"),
                    "Specify one of " + String.join(", ", PROTOCOLS) + ", such as http: \"web:8080/\"."
                            + OTHER_PROTOCOLS);
        }
        var protocol = ClientAddress.protocol(protocols.get(0));
        var place = client.get(protocols.get(0));
        var address = ClientAddress.read(place, protocols.get(0), namespace);
        rejectUnused(client, protocol);
        var tls = ClientTls.read(client, address, namespace);
        if (tls.isPresent() && protocol == Protocol.POSTGRES && address.path().matches("(?i).*[?&]ssl\\w*(=.*|&.*)?")) {
            throw place.problem("an ssl connection parameter would override 'tls'", "Remove the parameter.");
        }
        // PostgreSQL can authenticate a user by the client certificate alone.
        if (protocol != Protocol.POSTGRES || tls.flatMap(ClientTls::certificate).isEmpty()) {
            requireWith(client, "secret", "username");
        }
        var http2 = client.find("http2").map(ClientSection::flag).orElse(false);
        var headers = ClientHeaders.read(client, protocol, http2, namespace);
        if (address.path().contains(ID) && !client.has("write")) {
            throw place.problem(
                    ID + " has no value in a client that does not write", "Add 'write' and 'read', or remove it.");
        }
        var deadline = client.find("deadline").map(ClientSection::deadline).orElse(Clients.DEFAULT_DEADLINE);
        return new ClientSpec(
                name,
                protocol,
                address.service(),
                address.port(),
                address.path(),
                client.find("write").map(write -> write(write, "/" + address.path(), client)),
                headers.fixed(),
                client.find("secret").map(secret -> SecretKeyRef.name(secret, namespace)),
                every(client, protocol, deadline),
                place,
                deadline,
                client.find("latencyLimit")
                        .map(limit -> latencyLimit(limit, deadline))
                        .orElse(deadline),
                protocol == Protocol.HTTP ? expected(client, 599) : ExpectedAnswer.SUCCESS,
                protocol == Protocol.TCP
                        ? new TcpExchange(bytes(client, "send"), bytes(client, "expect"))
                        : TcpExchange.GREETING,
                credentials(client),
                new ClientConnection(address.namespace(), tls, http2, headers.secret()));
    }

    private static void rejectUnused(Section client, Protocol protocol) {
        var unused =
                switch (protocol) {
                    case HTTP -> List.of("send");
                    case GRPC -> List.of("write", "read", "mentions", "send", "expect", "http2");
                    case TCP ->
                        List.of(
                                "write",
                                "read",
                                "mentions",
                                "headers",
                                "secret",
                                "username",
                                "usernameKey",
                                "passwordKey",
                                "http2");
                    case POSTGRES, REDIS -> List.of("write", "read", "mentions", "headers", "send", "expect", "http2");
                };
        for (var key : unused) {
            if (client.has(key)) {
                throw client.get(key).problem("'" + key + "' does not apply to " + protocol + " clients", "Remove it.");
            }
        }
        requireWith(client, "write", "read", "mentions");
        requireWith(client, "secret", "usernameKey", "passwordKey");
    }

    static void requireWith(Section client, String required, String... keys) {
        for (var key : keys) {
            if (client.has(key) && !client.has(required)) {
                throw client.get(key)
                        .problem(
                                "'" + key + "' has no effect without '" + required + "'",
                                "Add '" + required + "', or remove '" + key + "'."
                                        + (key.equals("read")
                                                ? " A client that only reads requests the path in its address."
                                                : ""));
            }
        }
    }

    private static ClientCredentials credentials(Section client) {
        if (client.has("username") && client.has("usernameKey")) {
            throw client.get("usernameKey").problem("both 'username' and 'usernameKey' are set", "Keep one of them.");
        }
        return new ClientCredentials(
                client.find("username").map(Yaml::text),
                client.find("usernameKey").map(Yaml::text),
                client.find("passwordKey").map(Yaml::text).orElse(ClientCredentials.DEFAULT.passwordKey()));
    }

    static boolean flag(Yaml value) {
        if (!value.text().matches("(?i)true|false")) {
            throw value.problem("invalid value '" + value.text() + "'", "Use true or false.");
        }
        return Boolean.parseBoolean(value.text());
    }

    private static Duration deadline(Yaml value) {
        var deadline = StackFile.duration(value);
        if (deadline.compareTo(MAX_DEADLINE) > 0) {
            throw value.problem(
                    "the deadline of " + value.text() + " is too long",
                    "Use at most " + MAX_DEADLINE.toSeconds() + "s.");
        }
        return deadline;
    }

    private static Duration latencyLimit(Yaml value, Duration deadline) {
        var limit = StackFile.duration(value);
        if (limit.compareTo(deadline) > 0) {
            throw value.problem(
                    "the latency limit of " + value.text() + " exceeds the deadline of " + Words.of(deadline),
                    "Lower it, or set deadline: " + value.text() + " or more.");
        }
        return limit;
    }

    /** A stated deadline means that responses may take that long, so all requests that start meanwhile must fit under the cap. */
    private static Duration every(Section client, Protocol protocol, Duration deadline) {
        var stated = client.find("every").map(StackFile::duration);
        if (!client.has("deadline")) {
            return stated.orElse(DEFAULT_INTERVAL);
        }
        var most =
                protocol == Protocol.POSTGRES ? EndpointTraits.DATABASE_IN_PROBE : EndpointTraits.DEFAULT.maxInFlight();
        var least = Duration.ofMillis((deadline.toMillis() + most - 1) / most);
        if (stated.filter(every -> every.compareTo(least) < 0).isPresent()) {
            throw client.get("every")
                    .problem(
                            "with a deadline of " + Words.of(deadline) + ", this interval needs more than " + most
                                    + " connections at once",
                            "Use every: " + least.toMillis() + "ms or more, or a shorter deadline.");
        }
        return stated.orElse(least.compareTo(DEFAULT_INTERVAL) > 0 ? least : DEFAULT_INTERVAL);
    }

    private static ExpectedAnswer expected(Section parent, int highestStatus) {
        return parent.find("expect")
                .map(value -> {
                    if (!value.isMapping() || value.map().isEmpty()) {
                        throw value.problem(
                                "'expect' has neither a status nor a body",
                                "Write expect: {status: 200, body: TEXT}. Either key is optional.");
                    }
                    var expect = Section.of(value, EXPECT_KEYS);
                    return new ExpectedAnswer(
                            expect.find("status")
                                    .map(status -> status.number(200, highestStatus))
                                    .orElse(0),
                            expect.find("body").map(Yaml::text).orElse(""));
                })
                .orElse(ExpectedAnswer.SUCCESS);
    }

    private static String bytes(Section client, String key) {
        return client.find(key)
                .map(value -> {
                    if (!value.isText() || value.text().chars().anyMatch(character -> character > 0xFF)) {
                        throw value.problem(
                                "'" + key + "' of a tcp client must be text with one byte for each character",
                                "Write it in double quotes, with \\xNN for other bytes, such as \"PING\\r\\n\".");
                    }
                    return value.text();
                })
                .orElse("");
    }

    private static int mentions(Yaml value) {
        if (!value.text().matches("any|[1-9][0-9]{0,2}")) {
            throw value.problem(
                    "invalid value '" + value.text() + "' for 'mentions'",
                    "Specify how often the response to 'read' contains one stored value, such as 2, or 'any' if that"
                            + " varies.");
        }
        return value.text().equals("any") ? Write.ANY_MENTIONS : Integer.parseInt(value.text());
    }

    private static Write write(Yaml value, String path, Section client) {
        var write = Section.of(value, WRITE_KEYS);
        if (write.has("post") == write.has("put")) {
            throw value.problem(
                    "'write' needs either 'post' or 'put'",
                    "Specify one of them with the request body, such as post: '" + ID + "'.");
        }
        var method = write.has("put") ? "put" : "post";
        var body = write.get(method);
        var to = write.find("to")
                .map(other -> ClientAddress.httpPath(other, other.text()))
                .orElse(path);
        if (!body.text().contains(ID) && !to.contains(ID)) {
            throw body.problem(
                    "the write does not contain " + ID,
                    "Put " + ID + " in the body or the path, where the value belongs.");
        }
        var read = client.get("read");
        if (!ClientAddress.httpPath(read, read.text()).contains(ID)) {
            throw read.problem(
                    "the path '" + read.text() + "' does not contain " + ID,
                    "Specify the path that returns a written value, such as \"/orders/" + ID + "\".");
        }
        return new Write(
                method.toUpperCase(Locale.ROOT),
                to,
                body.text(),
                read.text(),
                expected(write, 399),
                client.find("mentions").map(ClientSection::mentions).orElse(0));
    }
}
