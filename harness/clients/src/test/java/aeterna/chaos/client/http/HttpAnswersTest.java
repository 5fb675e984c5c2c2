package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.ReadResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpAnswersTest {
    private static final String PREFIX = "chaos-3f2a91c0-mjuqyo00-";
    private static final String OURS = PREFIX + "00000001";
    private static final String THEIRS = PREFIX + "00000002";
    private static final String NEVER = PREFIX + "00000003";
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final FakeShop shop = new FakeShop();
    private TemplateEndpoint endpoint;

    HttpAnswersTest() throws IOException {}

    @AfterEach
    void close() {
        shop.close();
    }

    /** A service that returns the written body by key, and 404 for other keys. */
    private void keyValueStore(String body) {
        shop.answer = key -> Placeholder.fill(body, key);
        shop.status = key -> key.equals(OURS) || key.equals(THEIRS) || shop.rows.contains(key) ? 200 : 404;
        prove(new Write("POST", "/", body, "/${id}"));
    }

    private void prove(Write write) {
        endpoint = shop.endpoint(write);
        try (var session = endpoint.open(Op.Connection.NEW)) {
            session.write(OURS, WAIT);
            session.write(THEIRS, WAIT);
        }
        assertThat(endpoint.confirm(OURS, NEVER).error()).isEmpty();
    }

    private Reply read(String key) {
        try (var session = endpoint.open(Op.Connection.NEW)) {
            return session.readKey(key, WAIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"${id}", "${id} ${value}", "${uuid}", "${int}"})
    void aReadIsFoundAbsentOrWrong(String body) {
        keyValueStore(body);
        assertThat(read(OURS)).isEqualTo(Reply.found(true));
        assertThat(read(NEVER)).isEqualTo(Reply.found(false));

        shop.answer = key -> Placeholder.fill(body, THEIRS);
        assertThat(read(OURS).readResult()).isEqualTo(ReadResult.WRONG);
    }

    @Test
    void aUuidOfTheServiceIsNoOtherRecord() {
        keyValueStore("${uuid}");
        shop.answer = key -> "request 123e4567-e89b-42d3-a456-426614174000 failed";

        assertThat(read(OURS).readResult()).isEqualTo(ReadResult.UNCHECKED);
        assertThat(read(OURS).outcome()).isEqualTo(Op.Outcome.FAIL);
    }

    @Test
    void anEchoIsNoRecord() {
        shop.answer = key -> "results for " + key + ": " + shop.matching(key);
        prove(FakeShop.WRITE);

        assertThat(read(OURS)).isEqualTo(Reply.found(true));
        assertThat(read(NEVER)).isEqualTo(Reply.found(false));
    }

    @Test
    void aListOfOtherRecordsMeansNotFound() {
        prove(FakeShop.WRITE);

        assertThat(read(NEVER)).isEqualTo(Reply.found(false));
    }

    @Test
    void theNextRecordOfARangeScanMeansNotFound() {
        shop.answer = key -> shop.rows.stream()
                .filter(row -> row.compareTo(key) >= 0)
                .findFirst()
                .orElse("none");
        prove(FakeShop.WRITE);
        shop.rows.remove(OURS);

        assertThat(read(OURS)).isEqualTo(Reply.found(false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>Back soon</html>", "Back soon"})
    void aMaintenancePageFailsReadsAndTheReadBack(String page) {
        keyValueStore("${value}");
        shop.answer = key -> page;
        shop.status = key -> 200;

        assertThat(read(OURS)).isEqualTo(Reply.fail("no record in HTTP 200 Back soon"));
        assertThatThrownBy(() -> endpoint.storedKeys(PREFIX)).hasMessageContaining("Back soon");
        assertThatThrownBy(() -> endpoint.lookup().orElseThrow().find(List.of(OURS)))
                .hasMessageContaining("Back soon");
    }

    @Test
    void aDamagedValueIsStillCorruption() throws IOException {
        keyValueStore("${value}");
        shop.answer = key -> "garbage";

        assertThat(endpoint.storedKeys(PREFIX)).isEqualTo(Map.of(OURS, Ledger.CORRUPTED, THEIRS, Ledger.CORRUPTED));
    }

    @Test
    void aStoreOfKeysComparesTheValue() {
        var served = Reply.ok("db-0", 1);

        assertThat(served.withValue(OURS, OURS)).isEqualTo(served.withFound(true));
        assertThat(served.withValue(OURS, null)).isEqualTo(served.withFound(false));
        assertThat(new Redaction(List.of("secret"))
                        .reply(served.withValue(OURS, THEIRS))
                        .readResult())
                .isEqualTo(ReadResult.WRONG);
        assertThat(served.withValue(OURS, "PONG")).isEqualTo(Reply.fail("the answer is not a record that was written"));
    }
}
