package aeterna.chaos.aeterna;

import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.fakes.DatabaseCluster;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Topology;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A world with the pods of the whole stack, one of each per zone at most, and with Qdrant peers that say who leads: enough to find whom
 * to hit. No pod in it serves anything.
 */
public final class StackWorld implements AutoCloseable {
    private final List<PortMapping> ports = new ArrayList<>();
    public final FakeWorld world = new FakeWorld() {
        @Override
        public Topology topology() {
            return new Topology("fake", 6443, super.topology().nodes(), ports);
        }

        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return DatabaseCluster.NAME.equals(kind + "/" + name)
                    ? Optional.of(DatabaseCluster.ledBy("aeterna-postgres-1"))
                    : Optional.empty();
        }
    };

    private final List<HttpServer> peers = new ArrayList<>();

    public StackWorld() throws IOException {
        for (var n = 1; n <= 3; n++) {
            world.add(
                    "aeterna-postgres-" + n,
                    "node-" + 2 * n,
                    Map.of(
                            "cnpg.io/cluster",
                            "aeterna-postgres",
                            "cnpg.io/podRole",
                            "instance",
                            "cnpg.io/instanceRole",
                            n == 1 ? "primary" : "replica"),
                    "Cluster/aeterna-postgres");
            world.add("aeterna-" + n, "node-" + (2 * n - 1), named("aeterna", "aeterna"), "ReplicaSet/aeterna-5f");
            world.add(
                    "aeterna-qdrant-" + (n - 1),
                    "node-" + (2 * n - 1),
                    named("qdrant", "aeterna-qdrant"),
                    "StatefulSet/aeterna-qdrant");
            world.addClaim("aeterna-qdrant-" + (n - 1));
        }
        for (var n = 0; n < 2; n++) {
            world.add(
                    "aeterna-pooler-" + n,
                    "node-" + (2 * n + 1),
                    Map.of("cnpg.io/poolerName", "aeterna-postgres-pooler-rw"),
                    "ReplicaSet/aeterna-postgres-pooler-rw-7c");
            world.add(
                    "aeterna-dragonfly-" + n,
                    "node-" + (2 * n + 2),
                    Map.of("app", "aeterna-dragonfly", "role", n == 0 ? "master" : "replica"),
                    "StatefulSet/aeterna-dragonfly");
            world.add(
                    "aeterna-opal-server-" + n,
                    "node-" + (2 * n + 3),
                    named("opal-server", "aeterna"),
                    "StatefulSet/aeterna-opal-server");
        }
        for (var n = 0; n < 3; n++) {
            ports.add(new PortMapping(peer(n), 30634 + n));
        }
        AeternaStack.DEFINITION.components().stream()
                .flatMap(component -> component.nodePorts().stream())
                .filter(port -> ports.stream().noneMatch(peer -> peer.containerPort() == port))
                // Port 1, on which no program listens.
                .forEach(port -> ports.add(new PortMapping(1, port)));
    }

    private static Map<String, String> named(String name, String instance) {
        return Map.of("app.kubernetes.io/name", name, "app.kubernetes.io/instance", instance);
    }

    /** Peer n has the id 10 + n and follows peer 0; answers with the port it listens on. */
    private int peer(int ordinal) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var answer = """
            {"status": "ok", "result": {
              "peer_id": %d, "peers": {},
              "raft_info": {"term": 4, "leader": 10, "role": "%s", "is_voter": true},
              "consensus_thread_status": {"consensus_thread_status": "working"}}}
            """.formatted(10 + ordinal, ordinal == 0 ? "Leader" : "Follower")
                .getBytes(StandardCharsets.UTF_8);
        server.createContext("/cluster", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        peers.add(server);
        return server.getAddress().getPort();
    }

    /** The stack that these pods are. */
    public AeternaStack stack(Timekeeper clock) {
        return stack(clock, Set.of());
    }

    /** The same without some components. */
    public AeternaStack stack(Timekeeper clock, Set<String> leftOut) {
        return new AeternaStack(new StackSources(Path.of("stack"), Map.of())
                .settings(
                        world.testbed(),
                        Profile.read(Path.of("stack"), "recommended").without(leftOut),
                        Map.of(),
                        clock));
    }

    @Override
    public void close() {
        peers.forEach(peer -> peer.stop(0));
    }
}
