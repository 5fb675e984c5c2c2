package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class DaemonSetRestartTest {
    @Test
    void aMergePatchAnnotatesThePodTemplate() throws IOException {
        var patches = new ConcurrentHashMap<String, String>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/apis/apps/v1/namespaces/shop/daemonsets/porter", exchange -> {
            try (exchange) {
                var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                if (exchange.getRequestMethod().equals("PATCH")) {
                    patches.put(
                            exchange.getRequestHeaders()
                                    .getFirst("Content-Type")
                                    .replaceFirst(";.*", ""),
                            body);
                }
                var answer = """
                    {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "porter", "namespace": "shop"}}
                    """.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
        var time = new FakeTime();
        try (var cluster = KubeCluster.connect(PodProxyTest.kubeconfig(server), time)) {
            cluster.restartDaemonSet("shop", "porter");

            assertThat(patches).containsOnlyKeys("application/merge-patch+json");
            assertThat(Yaml.parse("patch", patches.get("application/merge-patch+json"))
                            .textAt("spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt"))
                    .contains(time.wallTime().toString());
            assertThatThrownBy(() -> cluster.restartDaemonSet("shop", "other")).isInstanceOf(Problem.class);
        } finally {
            server.stop(0);
        }
    }
}
