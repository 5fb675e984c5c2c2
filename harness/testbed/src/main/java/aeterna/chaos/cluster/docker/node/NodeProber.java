package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tries connections from the network namespaces of nodes that are containers, and of their pods. Thread-safe. */
public record NodeProber(Netops netops) implements Prober {
    private static final JsonMapper JSON = JsonMapper.shared();

    @Override
    public List<ProbeResult> reach(List<Dial> attempts) {
        return reach(attempts, Stream.of());
    }

    @Override
    public List<ProbeResult> reach(List<Dial> attempts, Duration timeout) {
        return reach(attempts, Stream.of("--timeout", timeout.toMillis() + "ms"));
    }

    private List<ProbeResult> reach(List<Dial> attempts, Stream<String> options) {
        return netops.run(Stream.concat(Stream.of("reach", "--wanted", json(attempts)), options)).stream()
                .map(NodeProber::contact)
                .toList();
    }

    @Override
    public HeldConnections hold(List<Dial> attempts) {
        return NetopsConnections.open(netops, json(attempts), attempts.size());
    }

    private String json(List<Dial> attempts) {
        var nodes = netops.nodes();
        var wanted = attempts.stream()
                .map(attempt -> Map.of(
                        "container",
                        Netops.container(nodes, attempt.from().node()),
                        "pod",
                        attempt.from().podUid(),
                        "to",
                        attempt.address() + ":" + attempt.port(),
                        "name",
                        attempt.name()))
                .toList();
        return JSON.writeValueAsString(wanted);
    }

    @Override
    public Subscription work(List<ProbeRequest> requests, Clock clock, Consumer<Op> sink, Consumer<String> trouble) {
        var nodes = netops.nodes();
        var wanted = requests.stream()
                .map(probe -> Map.of(
                        "container",
                        Netops.container(nodes, probe.from().node()),
                        "pod",
                        probe.from().podUid(),
                        "name",
                        probe.client().name(),
                        "to",
                        probe.address() + ":" + probe.port(),
                        "request",
                        probe.request().getBytes(StandardCharsets.ISO_8859_1),
                        "expected",
                        probe.expected(),
                        "spacing_millis",
                        probe.client().spacing().toMillis(),
                        "deadline_millis",
                        probe.client().deadline().toMillis(),
                        "cap",
                        probe.client().cap()))
                .toList();
        var clients = requests.stream()
                .map(ProbeRequest::client)
                .collect(Collectors.toMap(Client::name, Function.identity()));
        var ahead = netops.ahead(clock);
        return netops.follow(
                Stream.of("ops", "--wanted", JSON.writeValueAsString(wanted)),
                line -> sink.accept(op(line, clients, ahead)),
                trouble);
    }

    private static Op op(JsonNode line, Map<String, Client> clients, long ahead) {
        var client = clients.get(line.get("client").asString());
        return new Op(
                client.name(),
                client.kind(),
                client.connection(),
                line.get("scheduled").asLong() + ahead,
                line.get("sent").asLong() + ahead,
                line.get("ended").asLong() + ahead,
                Op.Outcome.valueOf(line.get("outcome").asString().toUpperCase(Locale.ROOT)),
                "",
                line.path("error").asString(""),
                "",
                0);
    }

    private static ProbeResult contact(JsonNode line) {
        return new ProbeResult(
                Reached.valueOf(line.get("outcome").asString().toUpperCase(Locale.ROOT)),
                Duration.ofNanos(Math.round(line.get("millis").asDouble() * 1e6)));
    }
}
