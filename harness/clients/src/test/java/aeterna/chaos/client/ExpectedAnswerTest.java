package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.http.FakeShop;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedAnswerTest {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    private final FakeShop shop = new FakeShop();

    ExpectedAnswerTest() throws IOException {}

    @AfterEach
    void close() {
        shop.close();
    }

    private Reply read(ExpectedAnswer expected) {
        return new TemplateEndpoint(
                        "shop", shop.address(), new Dialogue("/", Optional.empty(), Map.of()).expecting(expected))
                .ping();
    }

    private Outcome write(ExpectedAnswer expected) throws Exception {
        return write(shop.endpoint(FakeShop.WRITE.expecting(expected)));
    }

    private static Outcome write(Endpoint endpoint) throws Exception {
        try (var session = endpoint.open(Op.Connection.NEW)) {
            return session.write("one", DEADLINE).outcome();
        }
    }

    @Test
    void aReadNeedsTheExpectedStatusAndBody() {
        shop.answer = key -> "database is down";

        assertThat(read(ExpectedAnswer.status(200).containing("database")).outcome())
                .isEqualTo(Outcome.OK);
        assertThat(read(ExpectedAnswer.status(204)))
                .isEqualTo(Reply.fail("expected status 204, got HTTP 200 database is down"));
        assertThat(read(ExpectedAnswer.SUCCESS.containing("pong")))
                .isEqualTo(Reply.fail("expected 'pong' in the body, got HTTP 200 database is down"));
    }

    @Test
    void aWriteWithAnotherSuccessfulAnswerMayHaveBeenStored() throws Exception {
        assertThat(write(ExpectedAnswer.SUCCESS.containing("stored ${id}"))).isEqualTo(Outcome.OK);
        assertThat(write(ExpectedAnswer.SUCCESS.containing("created"))).isEqualTo(Outcome.UNKNOWN);
        assertThat(write(ExpectedAnswer.status(201))).isEqualTo(Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"303, UNKNOWN", "400, FAIL", "408, UNKNOWN", "409, UNKNOWN", "429, FAIL", "499, UNKNOWN", "503, UNKNOWN"
    })
    void onlyARefusalFailsAWrite(int status, Outcome outcome) throws Exception {
        shop.status = key -> status;

        assertThat(write(ExpectedAnswer.SUCCESS)).isEqualTo(outcome);
    }

    @Test
    void aTruncatedBodyFailsAReadAndLeavesAWriteUnknown() throws Exception {
        shop.truncates = true;
        var reply = read(ExpectedAnswer.SUCCESS);
        assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
        assertThat(reply.error()).startsWith("HTTP 200 with a truncated body");
        shop.status = key -> 201;
        assertThat(write(ExpectedAnswer.SUCCESS)).isEqualTo(Outcome.UNKNOWN);
    }
}
