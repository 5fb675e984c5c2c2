package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.TrackedConnection;
import java.util.HashMap;
import java.util.List;

/** Reads the connection tracking tables of node containers. */
public final class NodeConnections {
    private NodeConnections() {}

    /** The connections of all running nodes. */
    public static List<TrackedConnection> of(Netops netops) {
        var nodes = new HashMap<String, String>();
        netops.running().forEach((node, container) -> nodes.put(container, node));
        return netops.runOn(nodes.keySet(), "connections").stream()
                .map(line -> new TrackedConnection(
                        nodes.get(line.get("container").asString()),
                        line.get("from").asString(),
                        line.get("to").asString(),
                        line.get("port").asInt()))
                .toList();
    }
}
