package aeterna.chaos.client.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redis in a stack of one's own, where nothing is known but a login. */
class RedisEndpointTest {
    private static final Duration DEADLINE = Duration.ofMillis(300);
    private static final Reply BY_THE_POD = Reply.ok("10.42.0.7", Op.SOLE_LEADER);

    private final FakeRedis redis = new FakeRedis();

    @AfterEach
    void stop() throws IOException {
        redis.close();
    }

    private RedisEndpoint as(String user, String password) {
        return new RedisEndpoint(
                new EndpointSpec(
                        "cache",
                        "127.0.0.1:" + redis.port(),
                        "",
                        Timeouts.QUESTION,
                        Optional.of(new Credentials(user, password)).filter(any -> !(user + password).isEmpty()),
                        Optional.empty(),
                        Map.of(),
                        "{}",
                        List.of()),
                0);
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'', secret", "shop, secret"})
    void whoHasTheLoginWritesReadsBackAndHearsWhoAnswers(String user, String password) throws Exception {
        redis.login = (user + " " + password).strip();
        // What an application's user is often denied.
        redis.forbidden = Set.of("INFO", "ROLE", "KEYS");
        var cache = as(user, password);

        try (var session = cache.open(Op.Connection.REUSED)) {
            assertThat(session.write("w-0", DEADLINE)).isEqualTo(BY_THE_POD);
            assertThat(session.read(DEADLINE)).isEqualTo(BY_THE_POD.withFound(false));
        }
        assertThat(cache.prove("w-1", "never").error()).isEmpty();
        assertThat(cache.storedKeys("w-")).containsOnlyKeys("w-0", "w-1");
        assertThat(cache.ping()).isEqualTo(BY_THE_POD);
    }

    @Test
    void aWrongLoginIsRefusedBeforeAnythingIsSent() {
        redis.login = "shop secret";
        assertThat(as("shop", "guessed").ping().error()).startsWith("WRONGPASS");
        assertThat(as("", "").ping().error()).startsWith("NOAUTH");
        try (var session = as("shop", "guessed").open(Op.Connection.NEW)) {
            assertThat(session.write("w-0", DEADLINE).error()).startsWith("not sent: WRONGPASS");
        }
        assertThat(as("shop", "secret")).hasToString("cache");
    }

    @Test
    void aServerThatDoesNotSayWhoItIsServesAllTheSame() {
        redis.forbidden = Set.of("CLIENT");
        try (var session = as("", "").open(Op.Connection.NEW)) {
            assertThat(session.write("w-0", DEADLINE)).isEqualTo(Reply.ok("", 0));
        }
        assertThat(as("", "").ping()).isEqualTo(Reply.ok("", 0));
    }

    @Test
    void aReplicaIsNoPlaceToReadBackFrom() {
        redis.role = "slave";
        assertThatThrownBy(() -> as("", "").storedKeys("w-")).hasMessageContaining("READONLY");
        assertThat(as("", "").ping().error()).startsWith("READONLY");
    }

    @ParameterizedTest
    @CsvSource({"0, 900, false", "1024, 100, false", "1024, 1000, true", "64, 40, true"})
    void aServerWithLittleFreeMemoryIsARisk(long limit, long used, boolean risky) throws IOException {
        redis.scripted.put(
                "INFO memory", "# Memory\r\nused_memory:" + (used << 20) + "\r\nmaxmemory:" + (limit << 20) + "\r\n");

        assertThat(as("", "").evictionRisk().isPresent()).isEqualTo(risky);
        assertThat(redis.heard).noneMatch(command -> command.startsWith("SET"));
    }

    @Test
    void aServerThatHidesItsMemoryIsARisk() throws IOException {
        assertThat(as("", "").evictionRisk()).isPresent();
        redis.forbidden = Set.of("INFO");
        assertThat(as("", "").evictionRisk()).isPresent();
    }
}
