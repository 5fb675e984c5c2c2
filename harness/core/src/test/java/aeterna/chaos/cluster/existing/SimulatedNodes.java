package aeterna.chaos.cluster.existing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The API server of a cluster with ten pods on each node, all in one namespace. It serves paged lists and watches. */
final class SimulatedNodes implements AutoCloseable {
    static final String NAMESPACE = "shop";
    private static final int PODS_A_NODE = 10;
    private static final int DEPLOYMENTS = 10;
    private static final int ZONES = 3;

    /** As long as pods of real clusters are, in most of which the harness takes no interest. */
    private static final String POD = """
        {"metadata":{"name":"%1$s","namespace":"shop","uid":"%1$s","resourceVersion":"%5$d","labels":{"app":"%2$s"},
        "annotations":{"filler":"%6$s"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"%2$s-5f","uid":"o",
        "controller":true}]},"spec":{"nodeName":"node-%3$d","containers":[{"name":"app","image":"registry.example/%2$s:1",
        "resources":{"requests":{"cpu":"100m","memory":"128Mi"}}}]},"status":{"phase":"Running","podIP":"10.0.0.1",
        "containerStatuses":[{"name":"app","ready":%4$b,"restartCount":0,"image":"registry.example/%2$s:1","imageID":"",
        "state":{}}],"conditions":[{"type":"Ready","status":"%7$s"}]}}\
        """.replace("\n", "");

    private static final String FILLER = "x".repeat(2_000);

    private static final String NODE = """
        {"metadata":{"name":"node-%1$d","uid":"n%1$d","labels":{"topology.kubernetes.io/zone":"zone-%2$d"},
        "annotations":{"filler":"%3$s"}},"spec":{},
        "status":{"addresses":[],"conditions":[{"type":"Ready","status":"True"}]}}\
        """.replace("\n", "");

    private static final String DEPLOYMENT = """
        {"metadata":{"name":"app-%1$d","generation":1},"spec":{"replicas":%2$d},"status":{"replicas":%2$d,
        "updatedReplicas":%2$d,"readyReplicas":%2$d,"observedGeneration":1}}\
        """.replace("\n", "");

    private final int nodes;

    /** Written once: what a list takes is to be the harness's time, and not this server's. */
    private final List<byte[]> pods;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<LinkedBlockingQueue<String>> watches = new CopyOnWriteArrayList<>();
    private final CountDownLatch watched = new CountDownLatch(1);
    private final AtomicInteger version = new AtomicInteger(1);

    /** The parts in which pods were listed so far. */
    final List<String> lists = new CopyOnWriteArrayList<>();

    SimulatedNodes(int nodes) throws IOException {
        this.nodes = nodes;
        pods = IntStream.range(0, nodes * PODS_A_NODE)
                .mapToObj(number -> bytes(pod(number, true)))
                .toList();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    String kubeconfig() {
        return """
            apiVersion: v1
            kind: Config
            clusters: [{name: bench, cluster: {server: "http://127.0.0.1:%d"}}]
            users: [{name: bench, user: {token: none}}]
            contexts: [{name: bench, context: {cluster: bench, user: bench}}]
            """.formatted(server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        var asked = parameters(exchange.getRequestURI().getRawQuery());
        if ("true".equals(asked.get("watch"))) {
            watch(exchange);
            return;
        }

        try (exchange) {
            answer(exchange, asked);
        }
    }

    private static Map<String, String> parameters(String query) {
        return query == null
                ? Map.of()
                : Arrays.stream(query.split("&", -1))
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(
                                pair -> pair[0],
                                pair -> pair.length > 1 ? pair[1] : "",
                                (one, other) -> one,
                                TreeMap::new));
    }

    private void answer(HttpExchange exchange, Map<String, String> asked) throws IOException {
        var path = exchange.getRequestURI().getPath();
        var name = path.substring(path.lastIndexOf('/') + 1);
        if (path.equals("/api/v1/nodes")) {
            list(exchange, asked, "Node", nodes, number -> bytes(node(number)));
        } else if (path.equals("/api/v1/namespaces/" + NAMESPACE + "/pods")) {
            lists.add(asked.getOrDefault("limit", "all"));
            list(exchange, asked, "Pod", pods.size(), pods::get);
        } else if (path.startsWith("/api/v1/namespaces/" + NAMESPACE + "/pods/") && !path.endsWith("/eviction")) {
            var number = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
            send(
                    exchange,
                    200,
                    "{\"kind\":\"Pod\",\"apiVersion\":\"v1\","
                            + pod(number, true).substring(1));
        } else if (path.endsWith("/deployments")) {
            list(exchange, asked, "Deployment", DEPLOYMENTS, number -> bytes(deployment(number)));
        } else if (path.contains("/deployments/")) {
            send(
                    exchange,
                    200,
                    "{\"kind\":\"Deployment\",\"apiVersion\":\"apps/v1\","
                            + deployment(0).substring(1));
        } else if (name.equals("selfsubjectaccessreviews")) {
            // No Chaos Mesh: what is measured is the way by the API alone.
            send(
                    exchange,
                    201,
                    "{\"kind\":\"SelfSubjectAccessReview\",\"apiVersion\":\"authorization.k8s.io/v1\",\"status\":{\"allowed\":false}}");
        } else if (path.matches("/api/v1/namespaces/[^/]+")) {
            send(
                    exchange,
                    200,
                    "{\"kind\":\"Namespace\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"" + name
                            + "\",\"uid\":\"many\",\"labels\":{\"aeterna.chaos/allowed\":\"true\"}}}");
        } else {
            list(exchange, asked, "Thing", 0, number -> new byte[0]);
        }
    }

    private String node(int number) {
        return NODE.formatted(number, number % ZONES, FILLER);
    }

    private String pod(int number, boolean ready) {
        var app = "app-" + number % DEPLOYMENTS;
        return POD.formatted(
                app + "-5f-" + number, app, number % nodes, ready, version.get(), FILLER, ready ? "True" : "False");
    }

    private String deployment(int number) {
        return DEPLOYMENT.formatted(number, nodes * PODS_A_NODE / DEPLOYMENTS);
    }

    /** In parts of the size that is asked for; all at once when none is. */
    private void list(HttpExchange exchange, Map<String, String> asked, String kind, int size, IntFunction<byte[]> item)
            throws IOException {
        var from = Integer.parseInt(asked.getOrDefault("continue", "0"));
        var limit = Integer.parseInt(asked.getOrDefault("limit", "0"));
        var to = limit == 0 ? size : Math.min(size, from + limit);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        try (var out = new BufferedOutputStream(exchange.getResponseBody(), 1 << 16)) {
            write(
                    out,
                    "{\"kind\":\"" + kind + "List\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\""
                            + version.get() + "\"" + (to < size ? ",\"continue\":\"" + to + "\"" : "")
                            + "},\"items\":[");
            for (var number = from; number < to; number++) {
                write(out, number > from ? "," : "");
                out.write(item.apply(number));
            }
            write(out, "]}");
        }
    }

    /** That pod stops being Ready. */
    void change(int number) throws InterruptedException {
        if (!watched.await(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("nobody watches the pods");
        }
        version.incrementAndGet();
        var event = "{\"type\":\"MODIFIED\",\"object\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\","
                + pod(number, false).substring(1) + "}\n";
        watches.forEach(watch -> watch.add(event));
    }

    /** Clients that ask for a WebSocket first take a plain answer for a refusal, and ask again without. */
    private void watch(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestHeaders().containsKey("Upgrade")) {
                send(exchange, 200, "");
                return;
            }
            var events = new LinkedBlockingQueue<String>();
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            if (exchange.getRequestURI().getPath().endsWith("/pods")) {
                watches.add(events);
                watched.countDown();
            }
            events.add("""
                {"type":"BOOKMARK","object":{"kind":"Pod","apiVersion":"v1","metadata":{"resourceVersion":"1"}}}
                """);
            try {
                while (true) {
                    write(exchange.getResponseBody(), events.take());
                    exchange.getResponseBody().flush();
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            } finally {
                watches.remove(events);
            }
        }
    }

    private static void send(HttpExchange exchange, int code, String text) throws IOException {
        var body = bytes(text);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
