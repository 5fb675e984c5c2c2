package aeterna.chaos.client.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.workload.Reads;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamEndpointTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final String ECHO =
            "websocket: 'ws://chat/socket', subscribe: join, send: '${id}', expect: 're ${id}'";

    private final MockWebServer web = new MockWebServer();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private volatile String behaviour = "echo";

    @AfterEach
    void stop() {
        web.close();
    }

    private ClientSession open(String keys, Op.Connection connection) throws Exception {
        web.start(InetAddress.getLoopbackAddress(), 0);
        var client = TestClients.parse("chat", keys);
        return client.protocol()
                .endpoint(TestClients.spec(client, "127.0.0.1:" + web.getPort()))
                .open(connection);
    }

    @Test
    void theHistoryHasTheKindOfADisconnect() throws Exception {
        acceptWebSocket();
        acceptWebSocket();
        behaviour = "close";
        web.start(InetAddress.getLoopbackAddress(), 0);
        var spec = TestClients.parse("chat", ECHO);
        var endpoint = spec.protocol().endpoint(TestClients.spec(spec, "127.0.0.1:" + web.getPort()));
        var time = new FakeTime();
        var histories = new Histories();
        var clients = Reads.from(endpoint)
                .deadline(LONG)
                .spaced(connection -> connection == Op.Connection.NEW ? Duration.ofHours(1) : LONG);

        try (var running = clients.start(time, histories::add)) {
            time.pass(LONG.plusSeconds(1));
        }

        assertThat(histories.history().clients()).allMatch(Client::reportsDisconnects);
        assertThat(histories.history().all(Op.class))
                .filteredOn(Disconnect.CLOSED::reportedBy)
                .hasSize(1);
    }

    private void acceptWebSocket() {
        web.enqueue(new MockResponse.Builder()
                .webSocketUpgrade(new WebSocketListener() {
                    @Override
                    public void onMessage(WebSocket socket, String text) {
                        heard.add(text);
                        switch (behaviour) {
                            case "echo" -> socket.send("re " + text);
                            case "stale" -> socket.send("re " + heard.get(1));
                            case "close" -> socket.close(1001, "going away");
                            default -> {}
                        }
                    }

                    @Override
                    public void onClosing(WebSocket socket, int code, String reason) {
                        socket.close(1000, null);
                    }
                })
                .build());
    }

    @ParameterizedTest
    @CsvSource({"websocket", "sse"})
    void streamsOverMutualTlsAndVerifiesTheServer(String protocol, @TempDir Path folder) throws Exception {
        var certificates = new TestCertificates(folder);
        web.useHttps(certificates.server().getSocketFactory());
        web.requireClientAuth();
        web.start(InetAddress.getLoopbackAddress(), 0);
        if (protocol.equals("websocket")) {
            acceptWebSocket();
        } else {
            web.enqueue(new MockResponse.Builder()
                    .addHeader("Content-Type", "text/event-stream")
                    .body("data: 1\n\n")
                    .build());
        }
        Function<TlsSettings, String> error = tls -> BuiltInProtocols.named(protocol)
                .endpoint(TestCertificates.spec(protocol, web.getPort(), tls, false))
                .ping()
                .error();
        var valid = certificates.mutual();

        assertThat(error.apply(
                        new TlsSettings("other.test", true, valid.ca(), valid.certificate(), valid.privateKey())))
                .contains("SSLHandshakeException");
        assertThat(error.apply(new TlsSettings(
                        valid.serverName(),
                        true,
                        certificates.text("other-ca.crt"),
                        valid.certificate(),
                        valid.privateKey())))
                .contains("SSLHandshakeException");
        assertThat(error.apply(valid)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"REUSED, 1", "NEW, 2"})
    void subscribesOnceOnEachConnection(Op.Connection connection, int connections) throws Exception {
        acceptWebSocket();
        acceptWebSocket();
        try (var session = open(ECHO, connection)) {
            assertThat(session.read(LONG).error()).isEmpty();
            assertThat(session.read(LONG).error()).isEmpty();
        }
        assertThat(web.getRequestCount()).isEqualTo(connections);
        assertThat(heard).filteredOn("join"::equals).hasSize(connections);
    }

    @ParameterizedTest
    @CsvSource({"close, CLOSED", "silent, SILENT", "stale, SILENT"})
    void reportsADisconnectOnceAndReconnects(String defect, Disconnect kind) throws Exception {
        acceptWebSocket();
        acceptWebSocket();
        try (var session = open(ECHO, Op.Connection.REUSED)) {
            assertThat(session.read(LONG).error()).isEmpty();
            behaviour = defect;
            assertThat(session.read(kind == Disconnect.CLOSED ? LONG : SHORT).error())
                    .isNotEmpty()
                    .doesNotStartWith("disconnected");
            behaviour = "echo";
            var report = session.read(LONG);
            assertThat(report.error()).startsWith(kind.error(""));
            assertThat(report.disconnect()).contains(kind);
            assertThat(session.read(LONG).error()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"websocket, 401, 401", "websocket, 200, 101", "sse, 401, 401", "sse, 200, content type"})
    void aRefusedHandshakeFailsAndIsNoDisconnect(String protocol, int status, String error) throws Exception {
        try (var session = open(protocol + ": chat", Op.Connection.REUSED)) {
            for (var attempt = 0; attempt < 2; attempt++) {
                web.enqueue(new MockResponse.Builder()
                        .code(status)
                        .body("data: 1\n\n")
                        .build());
                assertThat(session.read(LONG).error()).contains(error).doesNotStartWith("disconnected");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "data: 1NN, '', OK",
        "data: 1RR, '', OK",
        "data: 1RN, '', FAIL",
        "retry: 5NN, '', FAIL",
        ": pingNN, '', FAIL",
        ": pingN, comments: true, OK",
        "event: priceRNdata: 1RNRN, expect: price, OK",
        "data: errorNN, expect: price, FAIL"
    })
    void onlyACompleteExpectedEventCounts(String body, String keys, Op.Outcome outcome) throws Exception {
        web.enqueue(new MockResponse.Builder()
                .addHeader("Content-Type", "text/event-stream; charset=utf-8")
                .body(body.replace('N', '\n').replace('R', '\r'))
                .build());
        try (var session = open("sse: chat, " + keys, Op.Connection.REUSED)) {
            assertThat(session.read(LONG).outcome()).isEqualTo(outcome);
            if (outcome == Op.Outcome.FAIL) {
                assertThat(session.read(LONG).error()).startsWith(Disconnect.CLOSED.error(""));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"ws, websocket", "wss, websocket", "mqtt, container client"})
    void anotherProtocolsSchemeLeadsToItsClient(String scheme, String advice) {
        assertThatThrownBy(() -> TestClients.parse("chat", "http: '" + scheme + "://chat:8080/socket'"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains(advice));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data: {\"price\": 5, \"error\": null}   | OK",
                "data: {\"error\": \"no database\"}      | FAIL",
                "data: {\"type\": \"error\"}             | FAIL",
                "event: error;data: no database          | FAIL"
            })
    void anErrorIsNoServedRequest(String event, Op.Outcome outcome) throws Exception {
        web.enqueue(new MockResponse.Builder()
                .addHeader("Content-Type", "text/event-stream")
                .body(event.replace(';', '\n') + "\n\n")
                .build());

        try (var session = open("sse: 'chat:80/events'", Op.Connection.NEW)) {
            assertThat(session.read(LONG).outcome()).isEqualTo(outcome);
        }
    }
}
