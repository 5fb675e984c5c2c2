package org.example;

import aeterna.chaos.extension.testing.ProtocolContract;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the protocol contract against a server that keeps files in memory. */
class WebDavProtocolTest extends ProtocolContract {
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/files/", this::handle);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Override
    protected String client() {
        return "{webdav: 'uploads:80/files', bytes: 100}";
    }

    @Override
    protected InetSocketAddress server() {
        return server.getAddress();
    }

    /** Truncates the files, as a power cut can. */
    @Override
    protected void loseData() {
        files.replaceAll((path, content) -> Arrays.copyOf(content, 50));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var body = exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestMethod().equals("PUT")) {
                files.put(path, body);
                exchange.sendResponseHeaders(201, -1);
            } else if (files.containsKey(path)) {
                exchange.sendResponseHeaders(200, files.get(path).length);
                exchange.getResponseBody().write(files.get(path));
            } else {
                exchange.sendResponseHeaders(path.endsWith("/") ? 200 : 404, -1);
            }
        }
    }
}
