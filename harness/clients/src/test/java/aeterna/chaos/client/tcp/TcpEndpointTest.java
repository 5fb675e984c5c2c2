package aeterna.chaos.client.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Reply;
import aeterna.chaos.client.tcp.TcpEndpoint.TcpExchange;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TcpEndpointTest {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    TcpEndpointTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private TcpEndpoint endpoint(TcpExchange exchange) {
        return new TcpEndpoint(
                "queue", "127.0.0.1:" + server.getLocalPort(), exchange, Duration.ofSeconds(20), Optional.empty());
    }

    /** What a client makes of a server that reads its request, sends the answer and hangs up. */
    private Reply against(TcpExchange exchange, String answer) throws IOException {
        var reply = CompletableFuture.supplyAsync(endpoint(exchange)::ping);
        try (var socket = server.accept()) {
            assertThat(socket.getInputStream().readNBytes(exchange.send().length()))
                    .isEqualTo(exchange.send().getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
        }
        return reply.join();
    }

    @ParameterizedTest
    @EnumSource(Op.Connection.class)
    void aConnectionThatOnlyTheKernelAcceptsIsNoAnswer(Op.Connection connection) {
        try (var session = endpoint(TcpExchange.GREETING).open(connection)) {
            var reply = session.read(Duration.ofMillis(200));

            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).contains("the server sent nothing", "add send:");
        }
    }

    @Test
    void aGreetingIsAnAnswerAndHangingUpIsNot() throws IOException {
        assertThat(against(TcpExchange.GREETING, "220 mail ready").outcome()).isEqualTo(Outcome.OK);
        assertThat(against(TcpExchange.GREETING, "").error())
                .startsWith("the server closed the connection without an answer");
    }

    @Test
    void theAnswerToARequestMustContainWhatIsExpected() throws IOException {
        var ping = new TcpExchange("PING\377\r\n", "PONG");

        assertThat(against(ping, "+PONG\r\n").outcome()).isEqualTo(Outcome.OK);
        assertThat(against(ping, "-LOADING\r\n")).isEqualTo(Reply.fail("expected 'PONG', got '-LOADING..'"));
    }
}
