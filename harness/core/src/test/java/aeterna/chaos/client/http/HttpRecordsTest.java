package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.model.Ledger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpRecordsTest {
    private final MockWebServer web = new MockWebServer();
    private final Map<String, String> rows = new ConcurrentHashMap<>();
    private volatile UnaryOperator<String> answer =
            key -> "results for " + key + ": " + (rows.containsKey(key) ? key + "=" + rows.get(key) : "");

    @AfterEach
    void stop() {
        web.close();
    }

    private CustomEndpoint written(String form) throws Exception {
        web.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                var words = request.getBody().utf8().split(" ", -1);
                if (request.getMethod().equals("PUT")) {
                    rows.put(words[0], words[1]);
                }
                return new MockResponse.Builder().body(answer.apply(words[0])).build();
            }
        });
        web.start(InetAddress.getLoopbackAddress(), 0);
        var client = TestClients.parse(
                "web", "http: web, write: {put: '" + form + " ${value}'}, read: {post: '" + form + "', to: /search}");
        var endpoint = ExtensionEndpoint.of(client.protocol(), TestClients.spec(client, "127.0.0.1:" + web.getPort()));
        for (var key : List.of("k-1", "k-2", "k-3")) {
            assertThat(endpoint.prove(key, "k-9").error()).isEmpty();
        }
        return endpoint;
    }

    @ParameterizedTest
    @CsvSource({"${id}, k-\\d", "${int}, [1-8]\\d{15}", "${uuid}, \\w{8}-\\w{4}-4\\w{3}-[89ab]\\w{3}-\\w{12}"})
    void aReadByPostTellsIntactCorruptedAndLostRecordsApart(String form, String shape) throws Exception {
        var endpoint = written(form);
        assertThat(rows.keySet()).hasSize(3).allMatch(key -> key.matches(shape));
        rows.merge(Placeholder.fill(form, "k-2"), "0", String::concat);
        rows.remove(Placeholder.fill(form, "k-3"));

        assertThat(endpoint.storedKeys("k-")).isEqualTo(Map.of("k-1", 1, "k-2", Ledger.CORRUPTED));
        assertThat(endpoint.lookup().orElseThrow().find(List.of("k-1", "k-2")))
                .isEqualTo(Map.of("k-1", true, "k-2", false));
        assertThat(endpoint.confirm("k-2", "k-9").error()).isEqualTo(CustomEndpoint.WRONG_VALUE);

        rows.put(Placeholder.fill(form, "k-2"), Placeholder.fill("${value}", "k-2"));
        assertThat(endpoint.storedKeys("k-")).isEqualTo(Map.of("k-1", 1, "k-2", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"array", "object", "lines"})
    void swappedValuesInAListAreFound(String layout) throws Exception {
        answer = key -> switch (layout) {
            case "array" ->
                HttpOnce.JSON.writeValueAsString(Map.of(
                        "result",
                        rows.keySet().stream()
                                .map(id -> Map.of("id", id, "text", rows.get(id)))
                                .toList()));
            case "object" -> HttpOnce.JSON.writeValueAsString(rows);
            default -> rows.toString().replace(',', '\n');
        };
        var endpoint = written("${id}");
        rows.put("k-2", rows.put("k-3", rows.get("k-2")));

        assertThat(endpoint.storedKeys("k-"))
                .isEqualTo(Map.of("k-1", 1, "k-2", Ledger.CORRUPTED, "k-3", Ledger.CORRUPTED));
        assertThat(endpoint.lookup().orElseThrow().find(List.of("k-1", "k-2")))
                .isEqualTo(Map.of("k-1", true, "k-2", false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "write: {put: '${id} ${name}'}, read: '/${id}' | unknown placeholder ${name}",
                "write: {put: '${id} ${value'}, read: '/${id}' | unknown placeholder ${value",
                "write: {put: '${id}'}, read: {post: '${ID}'} | unknown placeholder ${ID}",
                "write: {put: '${id} ${value}'}, read: '/${id}/${value}' | ${value} cannot be used here",
                "write: {put: '${uuid}'}, read: '/${int}' | which the write does not send",
                "write: {put: '${uuid}'}, read: {post: all} | does not contain ${uuid}",
                "write: {put: '${value}'}, read: '/${id}' | the write does not contain",
                "expect: {body: '${uuid}'} | cannot be used here",
                "headers: {Token: '${TOKEN}'} | unknown placeholder ${TOKEN}"
            })
    void aPlaceholderThatCannotWorkIsRefused(String keys, String message) {
        assertThatThrownBy(() -> TestClients.parse("web", "http: web, " + keys)).hasMessageContaining(message);
    }

    @Test
    void aSecondDollarSignMakesLiteralText() {
        assertThat(Placeholder.fill(Placeholder.allowOnly("$${name} $${int} $${id}", Placeholder.ID), "k"))
                .isEqualTo("${name} ${int} $k");
    }
}
