package aeterna.chaos.client.http;

import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TemplateEndpoint.Write;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** An HTTP service on loopback: a POST stores its body, and a GET of {@code /KEY} is answered as the test says. */
public final class FakeShop implements AutoCloseable {
    public static final Write WRITE = new Write("POST", "/", "${id}", "/${id}");

    public final List<String> rows = new CopyOnWriteArrayList<>();
    public final List<String> asked = new CopyOnWriteArrayList<>();

    /** The body for a key. */
    public volatile UnaryOperator<String> answer = key -> list(rows, "{\"title\": \"KEY\"}");

    /** The status for a key, or for the body of a POST. */
    public volatile ToIntFunction<String> status = key -> 200;

    public volatile boolean truncates;

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public FakeShop() throws IOException {
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                var post = exchange.getRequestMethod().equals("POST");
                var key = post
                        ? new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                        : exchange.getRequestURI().getPath().substring(1);
                (post ? rows : asked).add(key);
                var body = (post ? "stored " + key : answer.apply(key)).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(status.applyAsInt(key), body.length + (truncates ? 10 : 0));
                exchange.getResponseBody().write(body);
                exchange.getResponseBody().flush();
            }
        });
        server.start();
    }

    /** A JSON array with one record for each key, which takes the place of {@code KEY}. */
    public static String list(List<String> keys, String record) {
        return keys.stream().map(key -> record.replace("KEY", key)).collect(Collectors.joining(", ", "[", "]"));
    }

    /** The stored copies of a key. */
    public List<String> matching(String key) {
        return rows.stream().filter(key::equals).toList();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public TemplateEndpoint endpoint(Write write) {
        return new TemplateEndpoint("shop", address(), new Dialogue("/", Optional.of(write), Map.of()));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
