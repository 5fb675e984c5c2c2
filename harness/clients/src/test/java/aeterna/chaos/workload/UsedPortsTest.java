package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.Request;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsedPortsTest {
    @ParameterizedTest
    @CsvSource({"NEW, 100, true", "REUSED, 50, true", "NEW, 10, false"})
    void eachRequestHasThePortThatTheServerSaw(Op.Connection connection, int millis, boolean alsoIfRefused)
            throws IOException {
        var seen = new CopyOnWriteArrayList<Integer>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            seen.add(exchange.getRemoteAddress().getPort());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        var request = new Request.Builder()
                .url("http://127.0.0.1:" + server.getAddress().getPort())
                .build();
        var client = new Client("web", Op.Kind.READ, connection, Duration.ofMillis(millis), Duration.ofSeconds(20), 1);
        List<Entry> entries = new ArrayList<>();
        try (var http = new HttpOnce(connection)) {
            var ports = new UsedPorts(client, Optional.of(http.localPorts()), new FakeTime(), entries::add);
            for (var scheduled = 1L; scheduled <= 3; scheduled++) {
                if (scheduled == 3) {
                    server.stop(0);
                }
                http.send(request, client.deadline(), (response, body) -> Reply.ok("", 0));
                ports.sent(scheduled);
            }
            ports.flush();
        }
        var recorded = ((Diagnostic.PortsUsed) entries.get(0)).ports();
        assertThat(recorded).containsAllEntriesOf(Map.of(1L, seen.get(0), 2L, seen.get(1)));
        assertThat(recorded.containsKey(3L)).isEqualTo(alsoIfRefused);
    }
}
