package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.TrackedConnection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;

/** Reads the connection tracking tables and sockets of node containers. */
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

    /** The sockets of the pods on those of the nodes that have power. */
    public static List<PodSocket> sockets(Netops netops, Collection<String> nodes) {
        var containers = new HashMap<>(netops.running());
        containers.keySet().retainAll(nodes);
        return netops.runOn(containers.values(), "sockets").stream()
                .map(line -> new PodSocket(
                        line.get("pod").asString(),
                        line.get("local").asString(),
                        line.get("peer").asString(),
                        line.get("inbound").asBoolean(),
                        line.get("unread").asInt()))
                .toList();
    }
}
