package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Questions to pods, through a server on this machine that stands for the API server. */
class PodProxyTest {
    private HttpServer server;
    private KubeCluster cluster;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/namespaces/aeterna-chaos/pods/probe-1:8080/proxy/", exchange -> {
            try (exchange) {
                var asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
                var answer = asked.substring(asked.indexOf("/proxy") + 6).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(asked.endsWith("/broken") ? 503 : 200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
        cluster = KubeCluster.connect(kubeconfig(server), Timekeeper.system());
    }

    static String kubeconfig(HttpServer server) {
        return """
            apiVersion: v1
            kind: Config
            clusters: [{name: here, cluster: {server: "http://127.0.0.1:%d"}}]
            contexts: [{name: here, context: {cluster: here, user: me}}]
            users: [{name: me, user: {}}]
            current-context: here
            """.formatted(server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        cluster.close();
        server.stop(0);
    }

    @Test
    void thePodsAnswerIsPassedOn() {
        assertThat(cluster.httpGet("aeterna-chaos", "probe-1", 8080, "/key/entries/7/0/false"))
                .isEqualTo("/key/entries/7/0/false");
    }

    @Test
    void aPodThatIsGoneOrRefusesIsAProblem() {
        assertThatThrownBy(() -> cluster.httpGet("aeterna-chaos", "probe-2", 8080, "/now"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("pod probe-2 did not answer /now on port 8080");
        assertThatThrownBy(() -> cluster.httpGet("aeterna-chaos", "probe-1", 8080, "/broken"))
                .isInstanceOf(Problem.class);
    }
}
