package aeterna.chaos.client.redis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedisRegistersTest {
    private final FakeRedis redis = new FakeRedis();

    @AfterEach
    void stop() throws IOException {
        redis.close();
    }

    private RegisterReply send(RegisterRequest request) throws Exception {
        var store = new CacheEndpoint("cache", "unused:1").registers().orElseThrow();
        try (var connection = store.at("127.0.0.1:" + redis.port()).connect(ofSeconds(30))) {
            return connection.send(request);
        }
    }

    @Test
    void readsWritesAndCompares() throws Exception {
        assertThat(send(RegisterRequest.read("k"))).isEqualTo(RegisterReply.read(KeyOp.ABSENT));
        assertThat(send(RegisterRequest.write("k", 3))).isEqualTo(RegisterReply.stored(true));
        assertThat(send(RegisterRequest.cas("k", 2, 4))).isEqualTo(RegisterReply.stored(false));
        assertThat(send(RegisterRequest.cas("k", 3, 5))).isEqualTo(RegisterReply.stored(true));
        assertThat(send(RegisterRequest.read("k"))).isEqualTo(RegisterReply.read(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-4", "x", "99999999999999999999"})
    void aValueThatNoClientWritesIsGarbled(String value) throws Exception {
        redis.keys.put("chaos:k", value);

        assertThat(send(RegisterRequest.read("k")).value()).isEqualTo(KeyOp.GARBLED);
    }

    @ParameterizedTest
    @CsvSource({
        "-READONLY replica, FAIL",
        "-ERR upstream failure, UNKNOWN",
        "+QUEUED, UNKNOWN",
        FakeRedis.HANGS_UP + ", UNKNOWN"
    })
    void aWriteFailsOnlyIfItCertainlyHadNoEffectAndIsNotRetried(String trouble, KeyOutcome outcome) throws Exception {
        redis.trouble = trouble;

        assertThat(send(RegisterRequest.write("k", 1)).outcome()).isEqualTo(outcome);
        assertThat(redis.connections).hasValue(1);
    }

    @Test
    void onlyADeleteThatRemovesAKeyIsAcknowledged() throws Exception {
        send(RegisterRequest.write("k", 3));
        assertThat(send(RegisterRequest.delete("k"))).isEqualTo(RegisterReply.stored(true));
        assertThat(send(RegisterRequest.delete("k"))).isEqualTo(RegisterReply.stored(false));
    }
}
