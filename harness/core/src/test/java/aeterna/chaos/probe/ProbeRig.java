package aeterna.chaos.probe;

import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.yaml.Yaml;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;

/**
 * A cluster that exists in memory alone, whose API server passes questions on to real probes: they answer over HTTP on this machine, and
 * their clients work with a real server here. The clocks of all are turned by hand, together.
 */
final class ProbeRig implements AutoCloseable {
    /** What the probes' clocks show more than ours. */
    static final Duration AHEAD = Duration.ofSeconds(1_000);

    private static final Duration TURN = Duration.ofMillis(10);

    static final Topology ZONES = new Topology(
            "zones",
            6443,
            List.of(
                    new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("node-1", Node.NodeRole.WORKER, Map.of(Zone.LABEL, "zone-a"), List.of()),
                    new Node("node-2", Node.NodeRole.WORKER, Map.of(Zone.LABEL, "zone-b"), List.of())),
            List.of());

    final FakeTime time = new FakeTime();
    final FakeCluster cluster = new FakeCluster();
    final List<Entry> entries = new ArrayList<>();
    final Set<String> stored = new ConcurrentSkipListSet<>();
    final Map<String, ProbeServer> servers = new LinkedHashMap<>();
    private final List<FakeTime> clocks = new ArrayList<>();
    private final HttpServer shop;
    private ProbePlan plan;

    /** How long a question takes to arrive, and its answer to come back. */
    Duration oneWay = Duration.ofMillis(2);

    /** Between two requests of each client: they are real ones, while the clocks only seem to run. */
    Duration every = Duration.ofMillis(250);

    volatile String contentType = "text/plain";

    /** Whether the API server passes nothing on. */
    boolean away;

    /** What becomes of answers on their way back. */
    UnaryOperator<String> returning = answer -> answer;

    ProbeRig() throws IOException {
        shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext("/", exchange -> {
            try (exchange) {
                // On a connection that stays open, this server delays each response body by 40 ms.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.getResponseHeaders().add("Content-Type", contentType);
                var body = exchange.getRequestBody().readAllBytes();
                var key = exchange.getRequestURI().getPath().substring(1);
                if (exchange.getRequestMethod().equals("POST")) {
                    stored.add(new String(body, StandardCharsets.UTF_8));
                }
                if (stored.contains(key)) {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(key.getBytes(StandardCharsets.UTF_8));
                } else {
                    exchange.sendResponseHeaders(key.isEmpty() ? 200 : 404, -1);
                }
            }
        });
        shop.start();
        cluster.applied = manifest -> Yaml.parseAll("applied", manifest).forEach(this::make);
        cluster.http = this::pass;
        time.every(Duration.ZERO, TURN, () -> clocks.forEach(clock -> clock.pass(TURN)));
    }

    private void make(Yaml object) {
        var name = object.get("metadata").get("name").text();
        if (object.get("kind").text().equals("Job")) {
            cluster.objects.put("Job/" + name, "{\"metadata\": {\"uid\": \"uid-of-" + name + "\"}}");
            return;
        }
        plan = JsonText.read(
                new String(
                        Base64.getDecoder()
                                .decode(object.get("data").get("plan.json").text()),
                        StandardCharsets.UTF_8),
                ProbePlan.class);
        for (var number = 1; number <= ProbeJob.PODS; number++) {
            start(new PodStatus(
                    Probes.NAMESPACE,
                    name + "-" + number,
                    "node-" + number,
                    "Running",
                    true,
                    false,
                    name + "-" + number,
                    0,
                    "10.0.0." + number,
                    object.get("metadata").get("labels").textMap(),
                    "Job/" + name,
                    ""));
        }
    }

    private void start(PodStatus pod) {
        cluster.pods.put(pod.name(), pod);
        restart(pod.name());
    }

    /** Another process in the same pod, which knows nothing of the one before. */
    void restart(String pod) {
        var clock = new FakeTime();
        clock.pass(AHEAD);
        clocks.add(clock);
        try {
            var server = new ProbeServer(
                    new ProbeWorker(plan, clock),
                    plan.key(),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    clock);
            Optional.ofNullable(servers.put(pod, server)).ifPresent(ProbeServer::close);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The pod and its Job, as after an eviction. */
    void lose(String pod) {
        var job = cluster.pods.remove(pod).controller();
        servers.remove(pod).close();
        cluster.objects.put("Job/" + job, "{\"status\": {\"conditions\": [{\"type\": \"Failed\"}]}}");
    }

    /** As the API server passes a question on. */
    private String pass(String question) {
        if (away) {
            throw new Problem("the API server does not answer", "Wait.");
        }
        time.pass(oneWay);
        var parts = question.split("[:/]", 3);
        var server = servers.get(parts[0]);
        if (server == null) {
            throw new Problem("pod " + parts[0] + " did not answer /" + parts[2], "Look at it.");
        }
        var answer = ask(server, "/" + parts[2]);
        time.pass(oneWay);
        return returning.apply(answer);
    }

    static String ask(ProbeServer server, String path) {
        try {
            var connection = URI.create("http://127.0.0.1:" + server.port() + path)
                    .toURL()
                    .openConnection();
            // On one that stays open, this server's answers are held back for 40 ms, unless its whole process is told
            // otherwise.
            connection.setRequestProperty("Connection", "close");
            try (var answer = connection.getInputStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException refused) {
            throw new Problem("the probe did not answer " + path + ": " + refused.getMessage(), "Look at it.", refused);
        }
    }

    /** A client that writes orders, which can be read back. */
    PlannedClient orders() {
        return new PlannedClient(
                "http",
                TestClients.spec(
                        TestClients.parse("orders", "http: shop, write: {post: '${id}'}, read: '/${id}'"),
                        "127.0.0.1:" + shop.getAddress().getPort()),
                new ClientWork(true, every));
    }

    Probes opened() {
        var probes = new Probes(cluster, ZONES, "registry/probe:1", "", ProbeMain.DEFAULT_CLIENT_TIMEOUT);
        probes.open(() -> List.of(orders()));
        return probes;
    }

    List<Op> ops() {
        return entries.stream().filter(Op.class::isInstance).map(Op.class::cast).toList();
    }

    List<String> voided() {
        return entries.stream()
                .filter(Entry.Voided.class::isInstance)
                .map(entry -> ((Entry.Voided) entry).because())
                .toList();
    }

    @Override
    public void close() {
        servers.values().forEach(ProbeServer::close);
        shop.stop(0);
    }
}
