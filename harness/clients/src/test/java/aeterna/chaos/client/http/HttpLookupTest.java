package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpLookupTest {
    private static final String STORED = "chaos-00000001";
    private static final String ABSENT = "chaos-00000002";

    @ParameterizedTest
    @CsvSource({"200, OK", "404, OK", "403, FAIL", "503, FAIL"})
    void aReadOfAKeyIsServedByADefiniteAnswer(int status, Op.Outcome outcome) throws IOException {
        try (var shop = new FakeShop();
                var session = shop.endpoint(FakeShop.WRITE).open(Op.Connection.NEW)) {
            shop.status = key -> status;

            assertThat(session.readKey(STORED, Duration.ofSeconds(30)).outcome())
                    .isEqualTo(outcome);
            assertThat(shop.asked).startsWith(STORED);
        }
    }

    @Test
    void aLookupIgnoresEchoesAndErrorsAndRemembersNothing() throws Exception {
        try (var shop = new FakeShop()) {
            var lookup = shop.endpoint(FakeShop.WRITE).lookup().orElseThrow();
            shop.rows.add(STORED);
            shop.answer = key -> "results for " + key + ": " + shop.matching(key);
            shop.status = key -> key.endsWith("3") ? 503 : 200;

            assertThat(lookup.find(List.of(STORED, ABSENT, "chaos-00000003")))
                    .isEqualTo(Map.of(STORED, true, ABSENT, false));
            shop.rows.clear();
            assertThat(lookup.find(List.of(STORED))).isEqualTo(Map.of(STORED, false));
        }
    }

    @Test
    void aListingSavesTheRequestsForItsKeys() throws Exception {
        try (var shop = new FakeShop()) {
            shop.rows.add(STORED);

            assertThat(shop.endpoint(FakeShop.WRITE).lookup().orElseThrow().find(List.of(STORED, ABSENT)))
                    .isEqualTo(Map.of(STORED, true, ABSENT, false));
            assertThat(shop.asked).doesNotContain(STORED);
        }
    }

    @Test
    void operationsAreDescribedWithoutTheirQueries() throws IOException {
        try (var shop = new FakeShop()) {
            var endpoint =
                    shop.endpoint(new TemplateEndpoint.Write("PUT", "/keys/${id}?token=secret", "", "/keys?id=${id}"));

            assertThat(Stream.of(ClientOperation.values()).map(endpoint::describe))
                    .containsExactly("GET /", "GET /keys", "PUT /keys/{key}", "PUT /keys/{key}");
        }
    }
}
