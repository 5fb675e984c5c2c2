package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void whatTheEngineOrAProgramHasIsTaken() throws IOException {
        int port;
        try (var program = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = program.getLocalPort();
            assertThat(new FreePorts(Set.of(), true).has(port)).isFalse();
            assertThat(new FreePorts(Set.of(), false).has(port))
                    .as("of an engine elsewhere")
                    .isTrue();
        }
        assertThat(new FreePorts(Set.of(), true).has(port)).isTrue();
        assertThat(new FreePorts(Set.of(port), true).has(port)).isFalse();
    }
}
