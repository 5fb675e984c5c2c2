package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;

class RegistryClientTest {
    @Test
    void aDamagedEntryOfTheStoreCountsAsMissing() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        server.start();
        try {
            var registry = new RegistryClient("127.0.0.1:" + server.getAddress().getPort(), SocketFactory.getDefault());

            assertThat(registry.stored("sha256:abc")).isEmpty();
        } finally {
            server.stop(0);
        }
    }
}
