package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import okhttp3.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClosedConnectionsTest {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final HttpOnce http = new HttpOnce(Op.Connection.REUSED);
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        server.setSoTimeout(TIMEOUT_MILLIS);
    }

    @AfterEach
    void close() throws IOException {
        http.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatWasClosedWhileIdleIsReplaced(boolean reset) throws Exception {
        try (var idle = servedOnNewConnection()) {
            idle.setSoLinger(reset, 0);
        }

        servedOnNewConnection().close();
    }

    @Test
    void anOpenConnectionIsReusedAndItsFailureIsNotRetried() throws Exception {
        CompletableFuture<Op.Outcome> second;
        try (var open = servedOnNewConnection()) {
            second = send();
            readRequest(open);
        }
        server.close();

        assertThat(second.get()).isEqualTo(Op.Outcome.UNKNOWN);
    }

    @Test
    void aServerThatIsGoneRefusesTheRequest() throws Exception {
        servedOnNewConnection().close();
        server.close();

        assertThat(send().get()).isEqualTo(Op.Outcome.FAIL);
    }

    private Socket servedOnNewConnection() throws Exception {
        var outcome = send();
        var connection = server.accept();
        readRequest(connection);
        connection
                .getOutputStream()
                .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(outcome.get()).isEqualTo(Op.Outcome.OK);
        return connection;
    }

    private static void readRequest(Socket connection) throws IOException {
        connection.setSoTimeout(TIMEOUT_MILLIS);
        var lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
        assertThat(lines.lines().takeWhile(line -> !line.isEmpty()).toList()).contains("GET / HTTP/1.1");
    }

    private CompletableFuture<Op.Outcome> send() {
        var request = new Request.Builder()
                .url("http://127.0.0.1:" + server.getLocalPort() + "/")
                .build();
        return CompletableFuture.supplyAsync(
                () -> http.send(request, Duration.ofMillis(TIMEOUT_MILLIS), (response, body) -> Reply.ok("", 0))
                        .outcome());
    }
}
