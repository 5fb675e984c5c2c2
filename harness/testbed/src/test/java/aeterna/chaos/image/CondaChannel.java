package aeterna.chaos.image;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/** A mirror of conda-forge on this machine; each of its packages holds its own name. */
final class CondaChannel implements AutoCloseable {
    private static final int NOT_FOUND = 404;
    private static final int OK = 200;

    private final HttpServer server;
    private final List<String> names;

    /** How many of the next requests fail. */
    final AtomicInteger failures = new AtomicInteger();

    /** Whether the connection ends before the last byte. */
    volatile boolean truncates;

    CondaChannel(String... names) throws IOException {
        this.names = List.of(names);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/conda-forge/" + machine() + "/", exchange -> {
            var asked = exchange.getRequestURI().getPath().replaceAll(".*/|[.]conda$", "");
            var there = failures.getAndDecrement() <= 0 && this.names.contains(asked);
            exchange.sendResponseHeaders(there ? OK : NOT_FOUND, there ? asked.length() : -1);
            try (var body = exchange.getResponseBody()) {
                if (there) {
                    body.write(asked.getBytes(StandardCharsets.UTF_8), 0, asked.length() - (truncates ? 1 : 0));
                }
            }
        });
        server.start();
    }

    private static String machine() {
        return Platform.ofHost().architecture().equals("arm64") ? "linux-aarch64" : "linux-64";
    }

    /** What says that this one is to be asked. */
    Map<String, String> environment() {
        return Map.of(
                "CONDA_CHANNEL_ALIAS", "http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Its packages, as a recipe lists them. */
    String packages() {
        return names.stream()
                .map(name ->
                        "{package: " + machine() + "/" + name + ".conda, sha256: " + DigestUtils.sha256Hex(name) + "}")
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
