package aeterna.chaos.workload.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.UserProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class PodRelayTest implements UserProgram, UserProgram.RunningProgram {
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private ProgramListener listener;

    @Override
    public RunningProgram start(ProgramListener started) {
        listener = started;
        return this;
    }

    @Override
    public void send(String line) {
        requests.add(line);
    }

    @Override
    public void close() {}

    private static Socket connect(PodRelay.RelayRoute route) throws IOException {
        return new Socket(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(route.address().replaceFirst(".*:", "")));
    }

    @Test
    void carriesBytesBothWaysAndKeepsTheCauseOfAFailure() throws Exception {
        try (var relay = new PodRelay(this);
                var route = relay.route("10.0.0.2", 6379);
                var socket = connect(route)) {
            assertThat(requests.take()).isEqualTo("open 1 10.0.0.2:6379");
            socket.getOutputStream().write('a');
            assertThat(requests.take()).isEqualTo("data 1 YQ==");

            listener.stdout("data 7 eA==\ndata 1 Yg==\nclose 1 connection reset\n".getBytes(UTF_8));

            assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("b");
            assertThat(requests.take()).isEqualTo("close 1");
            assertThat(route.takeError()).contains("connection reset");
            assertThat(route.takeError()).isEmpty();
        }
    }

    @Test
    void aClientThatDoesNotReadDelaysNoOther() throws Exception {
        try (var relay = new PodRelay(this);
                var route = relay.route("10.0.0.2", 6379);
                var slow = connect(route)) {
            requests.take();
            try (var other = connect(route)) {
                requests.take();
                var chunk = ("data 1 " + "eHh4".repeat(5000) + "\n").getBytes(UTF_8);
                for (var sent = 0; sent < 1000; sent++) {
                    listener.stdout(chunk);
                }
                listener.stdout("close 1 EOF\ndata 2 Yg==\n".getBytes(UTF_8));
                assertThat(other.getInputStream().read()).isEqualTo('b');
                assertThat(slow.getInputStream().readAllBytes()).hasSize(15_000_000);
            }
        }
    }

    @Test
    void theEndOfTheRelayIsNotAnUnreachablePod() throws Exception {
        try (var relay = new PodRelay(this);
                var route = relay.route("fd00::2", 6379);
                var socket = connect(route)) {
            assertThat(requests.take()).isEqualTo("open 1 [fd00::2]:6379");

            listener.exited(137);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThatThrownBy(route::takeError).hasMessageContaining("137");
        }
    }
}
