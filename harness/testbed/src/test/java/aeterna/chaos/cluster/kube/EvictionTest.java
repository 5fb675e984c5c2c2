package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.Eviction.Decision;
import aeterna.chaos.time.Timekeeper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an API server's answer to an eviction means, by a server on this machine that stands for it. */
class EvictionTest {
    @ParameterizedTest
    @CsvSource({
        "201, ACCEPTED, a budget allows it",
        "429, NOT_NOW, a budget forbids it for now",
        "503, NOT_NOW, the API server has no time",
        "504, NOT_NOW, its store did not answer it",
        "0, NOT_NOW, nobody answers",
        "404, GONE, the pod is gone",
        "409, GONE, another pod has its name",
        "500, NEVER, two budgets cover the pod"
    })
    void onlyARefusalForGoodEndsADrain(int code, Decision decision, String because) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/namespaces/shop/pods/web-1/eviction", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                if (code > 0) {
                    exchange.sendResponseHeaders(code, -1);
                }
            }
        });
        server.start();
        try (var cluster = KubeCluster.connect(PodProxyTest.kubeconfig(server), Timekeeper.system())) {
            assertThat(cluster.evict("shop", "web-1", "uid-1").answer())
                    .as(because)
                    .isEqualTo(decision);
        } finally {
            server.stop(0);
        }
    }
}
