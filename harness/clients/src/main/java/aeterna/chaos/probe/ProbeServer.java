package aeterna.chaos.probe;

import aeterna.chaos.format.JsonText;
import aeterna.chaos.time.Clock;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The probe's HTTP API. It uses only GET, which the API server proxies with read permission.
 *
 * <pre>
 * /health                                    readiness
 * /KEY/now                                   the probe's clock
 * /KEY/version/VERSION                       checks the version of this API
 * /KEY/start/RUN/PLACE                       starts the clients, once for each run
 * /KEY/share/RUN/CLIENT/WRITTEN,…            gives the client's readers keys of earlier runs
 * /KEY/entries/RUN/FROM/STOP                 the history from that entry on; STOP=true stops the clients
 * /KEY/read-back/RUN/FROM                    the read-back results from that entry on
 * /KEY/end/RUN                               closes the clients
 * /KEY/ping/CLIENT                           sends one read
 * /KEY/prove/CLIENT/WRITTEN/NEVER-WRITTEN    writes a value and reads it back
 * /KEY/confirm/CLIENT/WRITTEN/NEVER-WRITTEN  reads an earlier value back
 * /KEY/keeps/CLIENT                          whether the store keeps keys after they are read back
 * /KEY/find/CLIENT/WRITTEN,…                 looks keys of earlier runs up
 * /KEY/reach/ADDRESS:PORT,…                  connects to each address
 * /KEY/forget/CLIENT                         deletes earlier writes
 * </pre>
 */
final class ProbeServer implements AutoCloseable {
    private final ProbeWorker probe;
    private final String key;
    private final Clock clock;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile long asked;

    ProbeServer(ProbeWorker probe, String key, InetSocketAddress address, Clock clock) throws IOException {
        this.probe = probe;
        this.key = key;
        this.clock = clock;
        asked = clock.nanos();
        server = HttpServer.create(address, 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** The time since the harness's last request. */
    Duration unasked() {
        return clock.since(asked);
    }

    private void handle(HttpExchange exchange) throws IOException {
        var words = List.of(exchange.getRequestURI().getPath().split("/", -1));
        if (words.equals(List.of("", "health"))) {
            answer(exchange, 200, "ok");
        } else if (words.size() < 3 || !words.get(1).equals(key)) {
            answer(exchange, 404, "not found");
        } else {
            asked = clock.nanos();
            answer(exchange, 200, JsonText.write(probe.answer(words.get(2), words.subList(3, words.size()))));
        }
    }

    private static void answer(HttpExchange exchange, int code, String text) throws IOException {
        var body = text.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
