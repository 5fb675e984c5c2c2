package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HttpRegistryProbeTest {
    private static final int LIMIT_SECONDS = 10;

    @Test
    @Timeout(LIMIT_SECONDS)
    void whereNobodyListensNobodyAnswers() throws IOException {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        assertThat(new HttpRegistryProbe(Map.of()).answers("127.0.0.1:" + port)).isFalse();
    }

    @Test
    @Timeout(LIMIT_SECONDS)
    void aListenerThatSaysNothingIsNotWaitedForLong() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(HttpRegistryProbe.ask(Map.of(), "127.0.0.1:" + silent.getLocalPort()))
                    .isFalse();
        }
    }

    @Test
    void theHostOfAnImageIsItsFirstPart() {
        assertThat(EngineCommand.registryHost("busybox:1.37.0")).isEqualTo("registry-1.docker.io");
        assertThat(EngineCommand.registryHost("docker.io/rancher/k3s:v1")).isEqualTo("registry-1.docker.io");
        assertThat(EngineCommand.registryHost("registry.k8s.io/metrics-server/metrics-server:v0.8.0"))
                .isEqualTo("registry.k8s.io");
        assertThat(EngineCommand.registryHost("localhost:5000/thing:1")).isEqualTo("localhost:5000");
    }

    @Test
    void aRegistryIsAskedThreeTimesAndItsAnswerKept() {
        var asked = new ArrayList<String>();
        var probe = new HttpRegistryProbe(host -> asked.add(host) && asked.equals(List.of("slow", "slow", "slow")));

        assertThat(Stream.of("slow", "slow", "away", "away").map(probe::answers))
                .containsExactly(true, true, false, false);
        assertThat(asked).containsExactly("slow", "slow", "slow", "away", "away", "away");
    }

    @Test
    void aFirewallsRefusalIsNoAnswerOfARegistry() {
        assertThat(Stream.of(200, 401, 403, 407, 429, 503).filter(HttpRegistryProbe::fromRegistry))
                .containsExactly(200, 401, 429, 503);
    }

    @Test
    void aServerThatJavaDoesNotTrustIsReachable(@TempDir Path directory) throws Exception {
        try (var proxy = new MockWebServer()) {
            proxy.useHttps(new SelfSigned(directory).tls().getSocketFactory());
            proxy.start(InetAddress.getLoopbackAddress(), 0);
            assertThat(new HttpRegistryProbe(Map.of()).answers("127.0.0.1:" + proxy.getPort()))
                    .isTrue();
        }
    }

    @Test
    void aFirewallThatEndsTheHandshakeIsNot() throws IOException {
        try (var firewall = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var reached = CompletableFuture.supplyAsync(
                    () -> HttpRegistryProbe.ask(Map.of(), "127.0.0.1:" + firewall.getLocalPort()));
            try (var client = firewall.accept()) {
                client.shutdownOutput();
                assertThat(reached.join()).isFalse();
            }
        }
    }
}
