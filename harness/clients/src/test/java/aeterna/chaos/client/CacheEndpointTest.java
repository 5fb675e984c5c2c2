package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CacheEndpointTest {
    private static final Duration DEADLINE = Duration.ofMillis(300);

    private final FakeRedis redis = new FakeRedis();
    private final CacheEndpoint entrance = new CacheEndpoint("cache", "127.0.0.1:" + redis.port());

    @AfterEach
    void stop() throws IOException {
        redis.close();
    }

    @Test
    void anAcknowledgementSaysWhoGaveItAfterWhichPromotion() {
        try (var clientSession = entrance.open(Op.Connection.REUSED)) {
            assertThat(clientSession.write("w-0", DEADLINE)).isEqualTo(Reply.ok("aeterna-dragonfly-1", 4));
            assertThat(clientSession.read(DEADLINE))
                    .isEqualTo(Reply.ok("aeterna-dragonfly-1", 4).withFound(false));
        }
        assertThat(redis.keys).containsEntry("chaos:w-0", "w-0");
    }

    @Test
    void withoutTheOperatorsNoteAnAcknowledgementIsOneAllTheSame() {
        redis.keys.remove("dragonfly-operator:promotion");
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            assertThat(clientSession.write("w-0", DEADLINE)).isEqualTo(Reply.ok("", 0));
        }
    }

    @Test
    void aReusedConnectionIsReusedAndANewOneIsNew() {
        try (var clientSession = entrance.open(Op.Connection.REUSED)) {
            clientSession.write("w-0", DEADLINE);
            clientSession.write("w-1", DEADLINE);
        }
        assertThat(redis.connections).hasValue(1);
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            clientSession.write("w-2", DEADLINE);
            clientSession.write("w-3", DEADLINE);
        }
        assertThat(redis.connections).hasValue(3);
    }

    @Test
    void anIdleConnectionIsReplacedOnlyIfTheServerClosedIt() {
        var time = new FakeTime();
        try (var session = entrance.open(Op.Connection.REUSED, time)) {
            session.write("w-0", Timeouts.QUESTION);
            time.pass(Duration.ofSeconds(1));
            // This server answers PING with an error.
            assertThat(session.write("w-1", Timeouts.QUESTION).outcome()).isEqualTo(Outcome.OK);
            assertThat(redis.connections).hasValue(1);

            redis.closeConnections();
            time.pass(Duration.ofSeconds(1));
            assertThat(session.write("w-2", Timeouts.QUESTION).outcome()).isEqualTo(Outcome.OK);
        }
        assertThat(redis.connections).hasValue(2);
    }

    @Test
    void aReplicaRefusesForCertain() {
        redis.trouble = "-READONLY You can't write against a read only replica.";
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            var reply = clientSession.write("w-0", DEADLINE);
            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).startsWith("READONLY");
        }
    }

    @Test
    void anErrorOfAProxyLeavesAWriteUnknown() {
        redis.trouble = "-ERR upstream failure";
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            assertThat(clientSession.write("w-0", DEADLINE).outcome()).isEqualTo(Outcome.UNKNOWN);
        }
    }

    @Test
    void aStoredWriteIsAcknowledgedEvenIfTheQuestionAfterItIsRefused() {
        redis.forbidden = Set.of("GET");
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            assertThat(clientSession.write("w-0", DEADLINE)).isEqualTo(Reply.ok("", 0));
        }
    }

    @Test
    void aConnectionThatBreaksAfterTheRequestLeavesAWriteUnknown() {
        redis.trouble = FakeRedis.HANGS_UP;
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            assertThat(clientSession.write("w-0", DEADLINE).outcome()).isEqualTo(Outcome.UNKNOWN);
            assertThat(clientSession.read(DEADLINE).outcome()).isEqualTo(Outcome.FAIL);
        }
    }

    @Test
    void silenceLeavesAWriteUnknown() {
        redis.trouble = FakeRedis.SILENT;
        try (var clientSession = entrance.open(Op.Connection.REUSED)) {
            assertThat(clientSession.write("w-0", DEADLINE).outcome()).isEqualTo(Outcome.UNKNOWN);
            redis.trouble = "";
            // The late answer of the first request must not be taken for the second one's.
            assertThat(clientSession.write("w-1", DEADLINE)).isEqualTo(Reply.ok("aeterna-dragonfly-1", 4));
        }
        assertThat(redis.connections).hasValue(2);
    }

    @Test
    void aPortNobodyListensOnIsShutAndNothingWasSent() throws IOException {
        redis.close();
        assertThat(entrance.ping().outcome()).isEqualTo(Outcome.FAIL);
        try (var clientSession = entrance.open(Op.Connection.NEW)) {
            var reply = clientSession.write("w-0", DEADLINE);
            assertThat(reply.outcome()).isEqualTo(Outcome.FAIL);
            assertThat(reply.error()).startsWith("not sent: ");
        }
    }

    @Test
    void readsBackWhatBeginsWithThePrefixOverSeveralPages() throws IOException {
        for (var i = 0; i < 7; i++) {
            redis.keys.put("chaos:w-" + i, "x");
        }
        redis.keys.put("chaos:v-0", "x");
        redis.keys.put("aeterna:w-8", "x");

        assertThat(entrance.storedKeys("w-").keySet()).containsExactly("w-0", "w-1", "w-2", "w-3", "w-4", "w-5", "w-6");
    }

    @Test
    void forgetsItsOwnKeysAlone() throws IOException {
        redis.keys.putAll(Map.of("chaos:w-0", "x", "chaos:w-1", "x", "aeterna:session", "x"));

        entrance.deleteAll();

        assertThat(redis.keys).containsOnlyKeys("aeterna:session", "dragonfly-operator:promotion");
    }

    @Test
    void aReplicaIsNoPlaceToReadBackFrom() {
        redis.role = "slave";
        assertThatThrownBy(() -> entrance.storedKeys("w-"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("replica");
        assertThat(entrance.ping().outcome()).isEqualTo(Outcome.FAIL);
    }

    @Test
    void aConnectionToADemotedPrimaryIsKept() {
        redis.trouble = "-READONLY replica";
        try (var session = entrance.open(Op.Connection.REUSED)) {
            session.write("w-0", Duration.ofSeconds(30));
            session.write("w-1", DEADLINE);
        }
        assertThat(redis.connections).hasValue(1);
    }
}
