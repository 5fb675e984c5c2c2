package aeterna.chaos.aeterna.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpEndpointTest {
    private static final Duration DEADLINE = Duration.ofMillis(800);

    private final AtomicInteger connections = new AtomicInteger();
    private final ServerSocket server;
    private final CountDownLatch deaf = new CountDownLatch(1);
    private volatile String answer = "";
    private volatile String request = "";

    HttpEndpointTest() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        daemon(this::accept);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private void accept() {
        try {
            while (true) {
                var socket = server.accept();
                connections.incrementAndGet();
                daemon(() -> serve(socket));
            }
        } catch (IOException closed) {
            deaf.countDown();
        }
    }

    /** Answers every request head (our bodies come in the same packet) with the current answer; hangs up when that is empty. */
    private void serve(Socket socket) {
        try (socket) {
            var buffer = new byte[8192];
            var in = socket.getInputStream();
            for (var length = in.read(buffer); length > 0; length = in.read(buffer)) {
                request = new String(buffer, 0, length, StandardCharsets.UTF_8);
                if (answer.isEmpty()) {
                    return;
                }
                if (!answer.equals("silence")) {
                    socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
                }
            }
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private static void daemon(Runnable work) {
        var thread = new Thread(work);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, why) -> {});
        thread.start();
    }

    private static String http(String status, String headers, String body) {
        return "HTTP/1.1 " + status + "\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private Reply write(Connection connection) {
        try (var clientSession = entrance().open(connection)) {
            return clientSession.write("key-1", DEADLINE);
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    private HttpEndpoint entrance() {
        return new HttpEndpoint("api", "http://127.0.0.1:" + server.getLocalPort());
    }

    @Test
    void createdIsAcknowledgedByTheInstanceThatSaysSo() {
        answer = http("201 Created", "X-Pg-Instance: aeterna-postgres-2\r\nX-Pg-Timeline: 4\r\n", "{}");

        assertThat(write(Connection.NEW)).isEqualTo(Reply.ok("aeterna-postgres-2", 4));
    }

    @Test
    void aReadBackAsksOnlyForItsOwnTenants() throws IOException {
        answer = http("200 OK", "", "{\"tenants\":[{\"slug\":\"key-1\"},{\"slug\":\"default\"}]}");

        assertThat(entrance().storedKeys("key-")).containsOnlyKeys("key-1");
        assertThat(request).contains("X-Slug-Prefix: key-\r\n");
    }

    @Test
    void aReadOfATenantIsFoundAbsentOrWrong() {
        try (var session = entrance().open(Connection.NEW)) {
            answer = http("200 OK", "", "{\"tenant\":{\"slug\":\"key-1\"}}");
            assertThat(session.readKey("key-1", DEADLINE)).isEqualTo(Reply.found(true));
            assertThat(session.readKey("key-2", DEADLINE)).isEqualTo(Reply.wrong("the tenant key-1"));

            answer = http("404 Not Found", "", "{}");
            assertThat(session.readKey("key-1", DEADLINE)).isEqualTo(Reply.found(false));

            answer = http("200 OK", "", "Back soon");
            assertThat(session.readKey("key-1", DEADLINE)).isEqualTo(Reply.fail("HTTP 200 Back soon"));
        }
    }

    @Test
    void whatCertainlyHadNoEffectFailed() {
        answer = http("503 Service Unavailable", "", "{\"error\":\"overloaded\"}");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.FAIL);

        answer = http("400 Bad Request", "", "{\"message\":\"slug must not be empty\"}");
        assertThat(write(Connection.NEW)).satisfies(reply -> {
            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).startsWith("HTTP 400 {");
        });
    }

    @Test
    void otherErrorResponsesHaveAnUnknownOutcome() {
        answer = http("500 Internal Server Error", "", "{}");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);

        answer = http("503 Service Unavailable", "", "upstream connect error or disconnect/reset before headers");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);

        answer = http("408 Request Timeout", "", "");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);

        answer = http("302 Found", "Location: /elsewhere\r\n", "");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);

        answer = http("400 Bad Request", "", "{\"message\":\"a tenant with this slug already exists\"}");
        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aConnectionThatBreaksAfterTheRequestLeavesItUnknownAndIsNotTriedAgain() {
        answer = "";

        assertThat(write(Connection.REUSED).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(connections).hasValue(1);
    }

    @Test
    void silenceIsUnknownOnceTheDeadlineIsOver() {
        answer = "silence";

        assertThat(write(Connection.NEW).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aRefusedConnectionFailed() throws Exception {
        server.close();
        // Until then the port may still take one more connection.
        assertThat(deaf.await(20, TimeUnit.SECONDS)).isTrue();

        assertThat(write(Connection.NEW)).satisfies(reply -> {
            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).startsWith("not sent: ConnectException");
        });
    }

    @Test
    void readsThatAreNotAnsweredWellFailed() throws Exception {
        answer = "";
        try (var clientSession = entrance().open(Connection.NEW)) {
            assertThat(clientSession.read(DEADLINE).outcome()).isEqualTo(Outcome.FAIL);
        }
    }

    @Test
    void connectsAnewForEachRequestOrDoesNot() throws Exception {
        answer = http("201 Created", "", "{}");
        try (var reused = entrance().open(Connection.REUSED)) {
            for (var i = 0; i < 3; i++) {
                reused.write("key-" + i, DEADLINE);
            }
        }
        assertThat(connections).hasValue(1);

        try (var fresh = entrance().open(Connection.NEW)) {
            for (var i = 0; i < 3; i++) {
                fresh.write("key-" + i, DEADLINE);
            }
        }
        assertThat(connections).hasValue(4);
    }

    @Test
    void readsBackEveryKeyOfTheClient() throws Exception {
        answer = http(
                "200 OK",
                "",
                "{\"tenants\":[{\"slug\":\"a-1\"},{\"slug\":\"a-2\"},{\"slug\":\"b-1\"},{\"slug\":\"a-2\"}]}");

        assertThat(entrance().storedKeys("a-")).containsOnlyKeys("a-1", "a-2").containsEntry("a-2", 2);
    }
}
