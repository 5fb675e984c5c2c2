package aeterna.chaos.aeterna.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.deploy.MemorySupport;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Outcome;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MemoryEndpointTest {
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final List<String> contents = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private volatile int refusal;
    private volatile boolean forgetful;
    private volatile String message = "no quorum";

    MemoryEndpointTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/memory", this::answer);
        server.start();
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    /** As the API answers, with every memory in one layer. */
    private void answer(HttpExchange exchange) throws IOException {
        var text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        var body = text.isEmpty() ? Map.<String, Object>of() : JSON.readValue(text, Map.class);
        var what = exchange.getRequestMethod() + " "
                + exchange.getRequestURI().getPath().replace("/api/v1/memory", "");
        if (refusal != 0) {
            reply(exchange, refusal, Map.of("error", "memory_failed", "message", message));
            return;
        }
        switch (what) {
            case "POST /add" -> {
                contents.add(body.get("content").toString());
                reply(exchange, 200, Map.of("memoryId", "1"));
            }
            case "POST /search" ->
                reply(
                        exchange,
                        200,
                        Map.of("items", forgetful ? List.of() : listed(String.valueOf(body.get("query")))));
            case "POST /list" -> reply(exchange, 200, Map.of("items", listed("")));
            case "DELETE " -> {
                assertThat(exchange.getRequestURI().getQuery()).isEqualTo("layer=session");
                contents.clear();
                reply(exchange, 200, Map.of("success", true));
            }
            default -> reply(exchange, 404, Map.of("error", "not_found", "message", what));
        }
    }

    private List<Map<String, Object>> listed(String prefix) {
        return contents.stream()
                .filter(content -> content.startsWith(prefix))
                .map(content -> Map.<String, Object>of("content", content))
                .toList();
    }

    private static void reply(HttpExchange exchange, int code, Map<String, Object> body) throws IOException {
        var text = JSON.writeValueAsBytes(body);
        exchange.getResponseHeaders().add("X-Pg-Instance", "aeterna-postgres-2");
        exchange.getResponseHeaders().add("X-Pg-Timeline", "4");
        exchange.sendResponseHeaders(code, text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private MemoryEndpoint entrance() {
        return new MemoryEndpoint(
                "api memories", "http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Test
    void aWriteIsAcknowledgedAndReadBack() throws Exception {
        try (var clientSession = entrance().open(Connection.REUSED)) {
            assertThat(clientSession.write("run-1", DEADLINE)).isEqualTo(Reply.ok("aeterna-postgres-2", 4));
            assertThat(clientSession.write("walk-1", DEADLINE).outcome()).isEqualTo(Outcome.OK);
        }

        assertThat(entrance().storedKeys("run-")).containsExactly(Map.entry("run-1", 1));
    }

    @Test
    void aListThatTheServerMayHaveCutOffProvesNoLoss() throws Exception {
        var upstream = MemoryEndpoint.ofUpstream(
                "api", "http://127.0.0.1:" + server.getAddress().getPort());
        contents.addAll(Collections.nCopies(999, "other"));
        assertThat(upstream.storedKeys("run-")).isEmpty();
        contents.add("other");
        assertThatThrownBy(() -> upstream.storedKeys("run-")).hasMessageContaining("lists only 1000");
    }

    @Test
    void anOutageIsNotTakenForAMissingCapability() throws Exception {
        refusal = 500;
        assertThatThrownBy(entrance()::isSupported).isInstanceOf(IOException.class);
        message = "Embedding service not configured";
        assertThat(entrance().isSupported()).isFalse();
    }

    @Test
    void aCapabilityThatIsLostLaterIsStillTested() {
        var support = new MemorySupport();
        assertThat(support.of(entrance())).isTrue();
        refusal = 500;
        message = "No provider for layer Session";
        assertThat(support.of(entrance())).isTrue();
        assertThat(new MemorySupport().of(entrance())).isFalse();
    }

    @Test
    void theLandmarkIsMadeOnceAndFoundByEveryRead() throws Exception {
        for (var i = 0; i < 2; i++) {
            try (var clientSession = entrance().open(Connection.NEW)) {
                assertThat(clientSession.read(DEADLINE).outcome()).isEqualTo(Outcome.OK);
            }
        }

        assertThat(contents).hasSize(1);
    }

    @Test
    void aSearchThatDoesNotFindWhatIsThereFailed() throws Exception {
        try (var clientSession = entrance().open(Connection.NEW)) {
            forgetful = true;

            assertThat(clientSession.read(DEADLINE)).satisfies(reply -> {
                assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
                assertThat(reply.error()).contains("did not return the stored item");
            });
        }
        assertThat(entrance().ping().outcome())
                .as("the way is open all the same")
                .isEqualTo(Outcome.OK);
    }

    @Test
    void aPossiblyPartialWriteHasAnUnknownOutcome() throws Exception {
        try (var clientSession = entrance().open(Connection.NEW)) {
            refusal = 500;
            assertThat(clientSession.write("run-1", DEADLINE).outcome()).isEqualTo(Outcome.UNKNOWN);
            refusal = 503;
            assertThat(clientSession.write("run-1", DEADLINE).outcome()).isEqualTo(Outcome.FAIL);
            refusal = 502;
            assertThat(clientSession.read(DEADLINE).outcome()).isEqualTo(Outcome.FAIL);
        }
        assertThat(entrance().ping().error()).startsWith("HTTP 502");
    }

    @Test
    void withoutAVectorStoreNoSessionOpens() {
        refusal = 502;

        assertThatThrownBy(() -> entrance().open(Connection.NEW))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no quorum");
    }

    @Test
    void forgets() throws Exception {
        try (var clientSession = entrance().open(Connection.NEW)) {
            clientSession.write("run-1", DEADLINE);
        }

        entrance().deleteAll();

        assertThat(contents).isEmpty();
    }
}
