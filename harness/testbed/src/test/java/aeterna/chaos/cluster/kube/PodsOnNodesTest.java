package aeterna.chaos.cluster.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.time.Timekeeper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodsOnNodesTest {
    private static final String POD = """
        {"metadata": {"namespace": "shop", "name": "web-%1$s", "uid": "%1$s"},
         "spec": {"nodeName": "%1$s"}, "status": {"phase": "Running"}}
        """;

    @Test
    void theApiServerSelectsThePodsOfEachNode() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/pods", exchange -> {
            try (exchange) {
                var query = exchange.getRequestURI().getQuery();
                var list = Stream.of("a", "b", "c")
                        .filter(node -> query.contains("fieldSelector=spec.nodeName=" + node))
                        .map(POD::formatted)
                        .collect(Collectors.joining(",", "{\"metadata\": {}, \"items\": [", "]}"));
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(list.getBytes(UTF_8));
            }
        });
        server.start();
        try (var cluster = KubeCluster.connect(PodProxyTest.kubeconfig(server), Timekeeper.system())) {
            assertThat(cluster.podsOn(Set.of("a", "c")))
                    .extracting(PodStatus::id)
                    .containsExactlyInAnyOrder("shop/web-a", "shop/web-c");
        } finally {
            server.stop(0);
        }
    }
}
