package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.client.HttpEndpoint;
import aeterna.chaos.client.http.FakeShop;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TruncatedApiResponseTest {
    @Test
    void failsAReadAndLeavesAWriteUnknown() throws Exception {
        try (var shop = new FakeShop()) {
            shop.truncates = true;
            var api = new HttpEndpoint("api", shop.address());
            var reply = api.ping();
            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).startsWith("HTTP 200 with a truncated body");

            shop.status = key -> 201;
            try (var session = api.open(Op.Connection.NEW)) {
                assertThat(session.write("one", Duration.ofSeconds(20)).outcome())
                        .isEqualTo(Outcome.UNKNOWN);
            }
        }
    }
}
