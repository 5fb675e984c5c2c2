package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Prober;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

    private static ProbeResult contact(JsonNode line) {
        return new ProbeResult(
                Reached.valueOf(line.get("outcome").asString().toUpperCase(Locale.ROOT)),
                Duration.ofNanos(Math.round(line.get("millis").asDouble() * 1e6)));
    }
}
