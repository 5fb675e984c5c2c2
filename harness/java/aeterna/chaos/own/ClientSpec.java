package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.TcpEndpoint.TcpExchange;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.model.Words;
import aeterna.chaos.own.StackFile.Named;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One client, as the stack's file describes it.
 *
 * @param service the Service through which it comes
 * @param port that Service's port, a number or a name; empty when it has one alone
 * @param path what follows the port: a path, or a database's name; empty for none
 * @param write how it writes over HTTP; empty where the protocol says so itself, or it only reads
 * @param secret the Secret with {@code username} and {@code password}; empty for none
 * @param every the time between two requests of each of its two connections, the reused and the new
 * @param place where the file says so
 * @param deadline when a request counts as failed
 * @param latencyLimit when an answer counts as too slow; at most the deadline
 * @param expected the answer to an HTTP read of the path
 * @param exchange what a TCP client sends and expects
 */
public record ClientSpec(
        String name,
        Protocol protocol,
        String service,
        String port,
        String path,
        Optional<Write> write,
        Map<String, String> headers,
        Optional<String> secret,
        Duration every,
        Yaml place,
        Duration deadline,
        Duration latencyLimit,
        ExpectedAnswer expected,
        TcpExchange exchange) {
    private static final Pattern ADDRESS =
            Pattern.compile("(?<service>[a-z0-9][a-z0-9-]*)(:(?<port>[a-z0-9][a-z0-9-]*))?(/(?<path>.*))?");

    /** Fine enough for an outage of a second, and little enough for two processors. */
    private static final Duration USUAL = Duration.ofMillis(100);

    /** An outage shorter than the deadline shows only as slow answers, and every request may hold a thread for that long. */
    private static final Duration LONGEST_DEADLINE = Duration.ofSeconds(30);

    private static final Set<String> KEYS = Set.of(
            "http",
            "postgres",
            "redis",
            "tcp",
            "write",
            "read",
            "mentions",
            "headers",
            "secret",
            "every",
            "deadline",
            "latencyLimit",
            "expect",
            "send");

    public ClientSpec {
        headers = Map.copyOf(headers);
    }

    /** One with the default deadline that accepts any successful answer. */
    public ClientSpec(
            String name,
            Protocol protocol,
            String service,
            String port,
            String path,
            Optional<Write> write,
            Map<String, String> headers,
            Optional<String> secret,
            Duration every,
            Yaml place) {
        this(
                name,
                protocol,
                service,
                port,
                path,
                write,
                headers,
                secret,
                every,
                place,
                Clients.DEFAULT_DEADLINE,
                Clients.DEFAULT_DEADLINE,
                ExpectedAnswer.SUCCESS,
                TcpExchange.GREETING);
    }

    static ClientSpec read(Named entry) {
        var client = entry.value().only(KEYS);
        var spoken = Arrays.stream(Protocol.values())
                .filter(protocol -> client.find(protocol.toString()).isPresent())
                .toList();
        if (spoken.size() != 1) {
            throw client.problem(
                    "the client '" + entry.name() + "' speaks " + (spoken.isEmpty() ? "nothing" : spoken),
                    "Give it one of "
                            + Arrays.stream(Protocol.values())
                                    .map(Protocol::toString)
                                    .collect(Collectors.joining(", "))
                            + ", such as http: \"web:8080/\".");
        }
        var protocol = spoken.get(0);
        var address = client.get(protocol.toString());
        var parts = ADDRESS.matcher(address.text());
        if (!parts.matches()) {
            throw address.problem(
                    "'" + address.text() + "' is no way in",
                    "Write SERVICE:PORT, and a path where there is one: \"web:8080/orders\".");
        }
        var path = Optional.ofNullable(parts.group("path")).orElse("");
        if (protocol == Protocol.POSTGRES && path.isEmpty()) {
            throw address.problem("it names no database", "Write SERVICE:PORT/DATABASE, such as \"db-rw:5432/shop\".");
        }
        for (var key : meaningless(protocol)) {
            client.find(key).ifPresent(unused -> {
                throw unused.problem("'" + key + "' says nothing to " + protocol, "Leave it out.");
            });
        }
        if (client.find("mentions").isPresent() && client.find("write").isEmpty()) {
            throw client.get("mentions")
                    .problem("'mentions' is for a client that writes", "Add write and read, or leave it out.");
        }
        var deadline = client.find("deadline").map(ClientSpec::deadline).orElse(Clients.DEFAULT_DEADLINE);
        return new ClientSpec(
                entry.name(),
                protocol,
                parts.group("service"),
                Optional.ofNullable(parts.group("port")).orElse(""),
                path,
                client.find("write").map(write -> write(write, "/" + path, client)),
                client.find("headers").map(Yaml::textMap).orElse(Map.of()),
                client.find("secret").map(Yaml::text),
                every(client, protocol, deadline),
                address,
                deadline,
                client.find("latencyLimit")
                        .map(limit -> latencyLimit(limit, deadline))
                        .orElse(deadline),
                protocol == Protocol.HTTP ? expected(client, 599) : ExpectedAnswer.SUCCESS,
                protocol == Protocol.TCP
                        ? new TcpExchange(bytes(client, "send"), bytes(client, "expect"))
                        : TcpExchange.GREETING);
    }

    private static List<String> meaningless(Protocol protocol) {
        return switch (protocol) {
            case HTTP -> List.of("send");
            case TCP -> List.of("write", "read", "mentions", "headers");
            case POSTGRES, REDIS -> List.of("write", "read", "mentions", "headers", "send", "expect");
        };
    }

    private static Duration deadline(Yaml value) {
        var deadline = StackFile.duration(value);
        if (deadline.compareTo(LONGEST_DEADLINE) > 0) {
            throw value.problem(
                    "a deadline of " + value.text() + " is too long",
                    "Use at most " + LONGEST_DEADLINE.toSeconds() + "s.");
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

    /** A stated deadline says that answers may take that long, so all requests that start meanwhile must fit under the cap. */
    private static Duration every(Yaml client, Protocol protocol, Duration deadline) {
        var stated = client.find("every").map(StackFile::duration);
        if (client.find("deadline").isEmpty()) {
            return stated.orElse(USUAL);
        }
        var most =
                protocol == Protocol.POSTGRES ? EndpointTraits.DATABASE_IN_PROBE : EndpointTraits.DEFAULT.maxInFlight();
        var least = Duration.ofMillis((deadline.toMillis() + most - 1) / most);
        if (stated.filter(every -> every.compareTo(least) < 0).isPresent()) {
            throw client.get("every")
                    .problem(
                            "with a deadline of " + Words.of(deadline) + " this needs more than " + most
                                    + " connections at once",
                            "Use every: " + least.toMillis() + "ms or more, or a shorter deadline.");
        }
        return stated.orElse(least.compareTo(USUAL) > 0 ? least : USUAL);
    }

    private static ExpectedAnswer expected(Yaml parent, int highestStatus) {
        return parent.find("expect")
                .map(expect -> {
                    if (!expect.isMapping() || expect.map().isEmpty()) {
                        throw expect.problem(
                                "'expect' names neither a status nor a body",
                                "Write expect: {status: 200, body: TEXT}, or one of the two.");
                    }
                    expect.only(Set.of("status", "body"));
                    return new ExpectedAnswer(
                            expect.find("status")
                                    .map(status -> status.number(200, highestStatus))
                                    .orElse(0),
                            expect.find("body").map(Yaml::text).orElse(""));
                })
                .orElse(ExpectedAnswer.SUCCESS);
    }

    private static String bytes(Yaml client, String key) {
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
                    "'" + value.text() + "' is not a number of mentions",
                    "Write how often the read-back names one stored value, such as 2, or 'any' if that varies.");
        }
        return value.text().equals("any") ? Write.ANY_MENTIONS : Integer.parseInt(value.text());
    }

    private static Write write(Yaml write, String path, Yaml client) {
        write.only(Set.of("post", "put", "to", "expect"));
        var method = write.find("put").isPresent() ? "put" : "post";
        var body = write.get(method);
        if (write.find("post").isPresent() && write.find("put").isPresent()) {
            throw write.problem("it is both POST and PUT", "Keep one of them.");
        }
        var to = write.find("to").map(Yaml::text).orElse(path);
        if (!body.text().contains(TemplateEndpoint.ID) && !to.contains(TemplateEndpoint.ID)) {
            throw body.problem(
                    "what is written is always the same", "Put " + TemplateEndpoint.ID + " where the value goes.");
        }
        var read = client.get("read");
        if (!read.text().startsWith("/") || !read.text().contains(TemplateEndpoint.ID)) {
            throw read.problem(
                    "'" + read.text() + "' reads no value back",
                    "Write a path with " + TemplateEndpoint.ID + " in it, such as \"/orders/" + TemplateEndpoint.ID
                            + "\".");
        }
        return new Write(
                method.toUpperCase(Locale.ROOT),
                to,
                body.text(),
                read.text(),
                expected(write, 399),
                client.find("mentions").map(ClientSpec::mentions).orElse(0));
    }

    /** The same with another Secret. */
    ClientSpec with(String otherSecret) {
        return new ClientSpec(
                name,
                protocol,
                service,
                port,
                path,
                write,
                headers,
                Optional.of(otherSecret),
                every,
                place,
                deadline,
                latencyLimit,
                expected,
                exchange);
    }

    /** Whether it writes, and what it wrote can be read back. */
    public boolean writes() {
        return write.isPresent() || protocol == Protocol.POSTGRES || protocol == Protocol.REDIS;
    }

    /** What it says over HTTP, with those headers beside its own. */
    Dialogue dialogue(Map<String, String> login) {
        var all = new TreeMap<>(headers);
        all.putAll(login);
        return new Dialogue("/" + path, write, all, expected);
    }
}
