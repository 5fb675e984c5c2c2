package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.NodeResidue;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.cluster.docker.VerifiedNodes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Residue;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds residue in node containers from the host, through the netops helper. Thread-safe. */
public record ContainerResidue(DockerEngine engine, String testbed, VerifiedNodes nodes, Netops netops)
        implements NodeResidue {

    @Override
    public List<Residue> look() {
        var nodeByPid = new TreeMap<Long, String>();
        nodes.byName().values().stream()
                // A paused node can be inspected, but a stopped one cannot. Docker itself reports both states.
                .filter(container -> !container.getState().equals("exited"))
                .forEach(container -> nodeByPid.put(
                        engine.inspect(container.getId()).getState().getPidLong(),
                        container.getLabels().get(Labels.NODE)));
        if (nodeByPid.isEmpty()) {
            throw new Problem(
                    "cannot inspect the testbed " + testbed + ": none of its nodes is running",
                    "Recreate the testbed with `./chaos up`.");
        }
        var arguments = Stream.concat(
                Stream.of("traces"),
                nodeByPid.keySet().stream().flatMap(pid -> Stream.of("--container-pid", Long.toString(pid))));
        return netops.run(arguments).stream()
                .map(line -> trace(line, nodeByPid.getOrDefault(line.get("pid").asLong(), Residue.CLUSTER)))
                .toList();
    }

    private static Residue trace(JsonNode line, String node) {
        var kind = Residue.Kind.valueOf(line.get("kind").asString().toUpperCase(Locale.ROOT));
        return new Residue(kind, node, line.get("what").asString());
    }
}
