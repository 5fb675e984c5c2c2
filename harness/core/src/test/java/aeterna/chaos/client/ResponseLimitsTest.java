package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.model.Op;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import okio.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server on the loopback address sends more than any client may keep. */
class ResponseLimitsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    /** Sends the start of an answer, and returns the stream for its rest. */
    private interface Opening {
        OutputStream send(List<String> request, OutputStream out) throws IOException;
    }

    private static Opening text(String start) {
        return (request, out) -> {
            out.write(start.getBytes(StandardCharsets.ISO_8859_1));
            return out;
        };
    }

    private static Reply read(String keys, int mebibytes, Opening opening) throws Exception {
        return ask(keys, mebibytes, opening, endpoint -> {
            try (var session = endpoint.open(Op.Connection.NEW)) {
                return session.read(LONG);
            }
        });
    }

    private interface Question {
        Reply to(Endpoint endpoint) throws Exception;
    }

    private static Reply ask(String keys, int mebibytes, Opening opening, Question question) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var serving = new Thread(() -> {
                try (var socket = server.accept()) {
                    var request = new BufferedReader(
                                    new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))
                            .lines()
                            .takeWhile(line -> !line.isEmpty() && !line.equals("CLIENT"))
                            .toList();
                    var out = opening.send(request, socket.getOutputStream());
                    var block = "x".repeat(1 << 20).getBytes(StandardCharsets.ISO_8859_1);
                    for (var sent = 0; sent < mebibytes; sent++) {
                        out.write(block);
                    }
                    out.close();
                } catch (IOException refused) {
                    // The client has stopped reading.
                }
            });
            serving.start();
            var client = TestClients.parse("web", keys);
            return question.to(
                    client.protocol().endpoint(TestClients.spec(client, "127.0.0.1:" + server.getLocalPort())));
        }
    }

    private static void assertRefused(Reply reply, int limit) {
        assertThat(reply.outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(reply.error()).contains(new ResponseMemory.TooLarge(limit).getMessage());
    }

    private static Opening upgrade(String headers, String frame) {
        return (request, out) -> {
            var key = request.stream()
                    .filter(line -> line.startsWith("Sec-WebSocket-Key: "))
                    .findFirst()
                    .orElseThrow();
            var accept =
                    ByteString.encodeUtf8(key.substring(key.indexOf(' ') + 1) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11");
            return text("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                            + accept.sha1().base64() + "\r\n" + headers + "\r\n" + frame)
                    .send(request, out);
        };
    }

    @Test
    void aLargeBodyIsRead() throws Exception {
        assertThat(read("http: 'web:80/'", 31, text(OK + "\r\n")).outcome()).isEqualTo(Op.Outcome.OK);
    }

    @Test
    void aBodyOverTheLimitIsABadRequest() throws Exception {
        assertRefused(read("http: 'web:80/'", 100, text(OK + "\r\n")), ResponseMemory.LIMIT);
        assertRefused(read("http: 'web:80/'", 100, text("HTTP/1.1 500 Error\r\n\r\n")), ResponseMemory.SMALL_LIMIT);
    }

    @Test
    void theDeploymentDoesNotWaitForAnOversizedAnswerToShrink() throws Exception {
        var keys = "http: 'web:80/', deadline: 30s";

        assertThat(ask(keys, 40, text(OK + "\r\n"), Endpoint::ping).outcome()).isEqualTo(Op.Outcome.OK);
        assertThat(ask(keys, 40, text("HTTP/1.1 500 Error\r\n\r\n"), Endpoint::ping)
                        .outcome())
                .isEqualTo(Op.Outcome.FAIL);
    }

    @Test
    void aCompressedBodyCountsWithItsFullSize() throws Exception {
        var reply = read(
                "http: 'web:80/'",
                40,
                (request, out) -> new GZIPOutputStream(
                        text(OK + "Content-Encoding: gzip\r\n\r\n").send(request, out)));

        assertRefused(reply, ResponseMemory.LIMIT);
    }

    @Test
    void anEventHasTheSameLimit() throws Exception {
        assertRefused(
                read("sse: 'web:80/'", 40, text(OK + "Content-Type: text/event-stream\r\n\r\ndata: ")),
                ResponseMemory.LIMIT);
    }

    @Test
    void aWebSocketMessageHasTheSameLimit() throws Exception {
        // A binary frame of 1 GiB.
        assertRefused(
                read("websocket: 'web:80/'", 100, upgrade("", "\202\177\0\0\0\0\100\0\0\0")), ResponseMemory.LIMIT);
    }

    @Test
    void aWebSocketIsNotCompressed() throws Exception {
        var reply =
                read("websocket: 'web:80/'", 0, upgrade("Sec-WebSocket-Extensions: permessage-deflate\r\n", "\201\1x"));

        assertThat(reply.outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(reply.error()).contains("extension");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$2000000000\r\n", "*2000000000\r\n", "+"})
    void aRedisReplyIsRefusedBeforeItIsAllocated(String start) throws Exception {
        assertRefused(read("redis: 'cache:6379'", 4, text(start)), ResponseMemory.SMALL_LIMIT);
    }

    @Test
    void whenLargeResponsesFillTheirShareOfTheHeapOnlyOneContinues() throws IOException {
        try (var first = new ResponseMemory(Integer.MAX_VALUE, Duration.ZERO)) {
            var holders = new ArrayList<ResponseMemory>();
            try {
                assertThatThrownBy(() -> {
                            for (var held = 0L;
                                    held < Runtime.getRuntime().maxMemory() / 4;
                                    held += ResponseMemory.LIMIT) {
                                holders.add(new ResponseMemory(ResponseMemory.LIMIT, Duration.ZERO));
                                holders.getLast().add(ResponseMemory.LIMIT);
                            }
                        })
                        .isInstanceOf(InterruptedIOException.class);
                first.add(1000);
            } finally {
                holders.forEach(ResponseMemory::close);
            }
            first.add(ResponseMemory.LIMIT);
        }
    }
}
