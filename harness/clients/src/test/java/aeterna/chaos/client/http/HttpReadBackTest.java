package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.model.Op;
import aeterna.chaos.workload.LedgerKeys;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpReadBackTest {
    private static final LedgerKeys KEYS = LedgerKeys.of("shop", Instant.EPOCH);

    private final FakeShop shop = new FakeShop();

    HttpReadBackTest() throws IOException {}

    @AfterEach
    void close() {
        shop.close();
    }

    private TemplateEndpoint written(Write write, int count) {
        var endpoint = shop.endpoint(write);
        try (var session = endpoint.open(Op.Connection.NEW)) {
            IntStream.range(0, count).forEach(number -> session.write(KEYS.key(number), Duration.ofSeconds(20)));
        }
        return endpoint;
    }

    private String prove() {
        var keys = LedgerKeys.of("proof", Instant.EPOCH);
        return shop.endpoint(FakeShop.WRITE).prove(keys.key(0), keys.key(1)).error();
    }

    @Test
    void sixOfSeventyDeletedBehindAListAreMissing() throws IOException {
        assertThat(prove()).isEmpty();
        var endpoint = written(FakeShop.WRITE, 70);
        var deleted = IntStream.rangeClosed(1, 6).mapToObj(KEYS::key).toList();
        shop.rows.removeAll(deleted);

        var found = endpoint.storedKeys(KEYS.prefix());

        assertThat(found.keySet()).hasSize(64).doesNotContainAnyElementsOf(deleted);
        assertThat(found.values()).containsOnly(1);
    }

    @Test
    void aReadBackThatTakesAPrefixForTheKeyFailsTheProof() {
        shop.answer = key -> shop.rows.stream().anyMatch(row -> row.startsWith(key)) ? "found " + key : "nothing";

        assertThat(prove()).isEqualTo(CustomEndpoint.FINDS_PREFIX);
    }

    @Test
    void aReadBackThatOnlyEchoesFailsTheProof() {
        shop.answer = key -> "you asked for " + key;

        assertThat(prove()).isEqualTo(CustomEndpoint.FINDS_ANYTHING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RECORDS", "{\"query\": \"ASKED\", \"hits\": RECORDS}", "<h1>ASKED</h1> RECORDS"})
    void copiesAreCountedAlthoughRecordsRepeatTheKeyAndAnswersEchoIt(String page) throws IOException {
        shop.answer = key -> page.replace("ASKED", key)
                .replace("RECORDS", FakeShop.list(shop.matching(key), "{\"id\": \"KEY\", \"name\": \"KEY\"}"));
        assertThat(prove()).isEmpty();
        var endpoint = written(FakeShop.WRITE, 6);
        shop.rows.add(KEYS.key(4));
        shop.rows.remove(KEYS.key(5));

        assertThat(endpoint.storedKeys(KEYS.prefix()))
                .isEqualTo(Map.of(KEYS.key(0), 1, KEYS.key(1), 1, KEYS.key(2), 1, KEYS.key(3), 1, KEYS.key(4), 2));
    }

    @Test
    void aCursorThatNamesTheLastKeyIsNoCopy() throws IOException {
        shop.answer =
                key -> "{\"last\": \"" + KEYS.key(4) + "\", \"items\": " + FakeShop.list(shop.rows, "\"KEY\"") + "}";

        assertThat(written(FakeShop.WRITE, 5).storedKeys(KEYS.prefix()).values())
                .hasSize(5)
                .containsOnly(1);
    }

    @Test
    void statedMentionsRevealAServiceThatStoresEverythingTwice() throws IOException {
        var stated = written(FakeShop.WRITE.mentioned(1), 2);
        var uncounted = written(FakeShop.WRITE.mentioned(Write.ANY_MENTIONS), 2);

        assertThat(stated.storedKeys(KEYS.prefix()).values()).containsExactly(2, 2);
        assertThat(uncounted.storedKeys(KEYS.prefix()).values()).containsExactly(1, 1);
    }

    @Test
    void textThatTheWriteAppendsToTheKeyDoesNotHideIt() throws IOException {
        assertThat(written(new Write("POST", "/", "${id}x", "/${id}"), 1).storedKeys(KEYS.prefix()))
                .containsOnlyKeys(KEYS.key(0));
    }

    @Test
    void aFailedPassResumesAndTheNextOneAsksOnlyForWantedKeys() throws IOException {
        var endpoint = written(FakeShop.WRITE, 5);
        shop.rows.removeAll(List.of(KEYS.key(0), KEYS.key(1)));
        shop.status = key -> key.equals(KEYS.key(2)) ? 500 : 200;
        assertThatThrownBy(() -> endpoint.storedKeys(KEYS.prefix())).hasMessageContaining("HTTP 500");

        shop.status = key -> 200;
        shop.asked.clear();
        assertThat(endpoint.storedKeys(KEYS.prefix())).hasSize(3);
        assertThat(shop.asked).containsExactly(KEYS.key(2));

        shop.rows.add(KEYS.key(1));
        shop.asked.clear();
        assertThat(endpoint.storedKeys(KEYS.prefix(), KEYS.key(1)::equals, 4)).hasSize(4);
        assertThat(shop.asked).containsExactly(KEYS.key(1));
    }

    @Test
    void aSlowServiceIsAskedForManyKeysAtOnce() throws IOException {
        var endpoint = written(FakeShop.WRITE, 10);
        var allAsked = new Phaser(10);
        shop.status = key -> {
            if (shop.rows.contains(key)) {
                allAsked.arriveAndAwaitAdvance();
            }
            return 200;
        };

        assertThat(endpoint.storedKeys(KEYS.prefix(), key -> true, 10)).hasSize(10);
    }
}
