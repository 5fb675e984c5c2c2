package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Destination;
import aeterna.chaos.cluster.RejectedConnection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Controls the egress filter of netops. Each node closes itself when it boots, and only that filter lets connections out. */
public record NodeEgress(Netops netops) {

    /** Starts the filter if it does not run. */
    public void allow(List<Destination> allowed) {
        netops.runOn(
                netops.nodes().values(),
                "egress",
                "allow",
                "--wanted",
                JsonMapper.shared().writeValueAsString(allowed));
    }

    public List<RejectedConnection> rejected() {
        var lines = netops.run(Stream.of("egress", "rejected"));
        if (lines.isEmpty()) {
            return List.of();
        }
        var nodes = netops.containers(netops.nodes().keySet());
        return lines.stream()
                .map(line -> new RejectedConnection(
                        source(line, nodes.get(line.get("container").asString())),
                        line.path("name").asString(""),
                        line.get("address").asString(),
                        line.get("port").asInt()))
                .toList();
    }

    private static String source(JsonNode line, String node) {
        if (line.has("pod")) {
            return "pod " + line.get("pod").asString();
        }
        return line.path("program").asString("a process") + " on " + node;
    }
}
