package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.TrackedConnection;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.state.Subscription;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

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

    /** Follows {@code netops routes}. It returns once that listens, so that it sees the connections that clients keep open. */
    public static Subscription watchRoutes(Netops netops, String node, Consumer<Map<String, List<Integer>>> routes) {
        var listening = new CountDownLatch(1);
        var command = netops.follow(
                Stream.of("routes", "--container", netops.container(node)),
                line -> {
                    listening.countDown();
                    var ports = new HashMap<String, List<Integer>>();
                    line.get("ports")
                            .properties()
                            .forEach(pod -> ports.put(
                                    pod.getKey(),
                                    pod.getValue()
                                            .valueStream()
                                            .map(JsonNode::asInt)
                                            .toList()));
                    routes.accept(ports);
                },
                // A kernel without these events only costs a result its failures by pod.
                unavailable -> listening.countDown());
        DockerEngine.ask("run netops routes", () -> listening.await(Netops.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        return command;
    }
}
