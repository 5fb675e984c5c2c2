package aeterna.chaos.client.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.model.Op;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redis clients that follow Sentinel or Redis Cluster. */
class RoutedRedisTest {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String MASTER = "SENTINEL get-master-addr-by-name main";

    private final FakeRedis seed = new FakeRedis();
    private final FakeRedis one = new FakeRedis();
    private final FakeRedis two = new FakeRedis();
    private final Map<String, FakeRedis> hosts = Map.of("seed", seed, "one", one, "two", two);

    @AfterEach
    void stop() throws IOException {
        for (var server : hosts.values()) {
            server.close();
        }
    }

    private Endpoint endpoint(String keys) {
        var client = TestClients.parse("cache", "redis: cache, deadline: 30s, " + keys);
        return client.protocol().endpoint(TestClients.spec(client, "seed:6379").through(this::route));
    }

    private InetSocketAddress route(String host, int port) throws UnknownHostException {
        if (!hosts.containsKey(host)) {
            throw new UnknownHostException(host + ":" + port);
        }
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), hosts.get(host).port());
    }

    private Endpoint sentinel(String keys) {
        seed.scripted.put(MASTER, List.of("one", "6379"));
        seed.scripted.put(
                "SENTINEL sentinels", List.of(List.of("ip", "gone", "port", "1"), List.of("ip", "two", "port", "1")));
        return endpoint("sentinel: main, " + keys);
    }

    private static List<?> slots(int last, int first) {
        return List.of(List.of(first, 16_383, List.of("two", 6379)), List.of(0, last, List.of("one", 6379)));
    }

    private Endpoint cluster() {
        hosts.values()
                .forEach(node ->
                        node.scripted.putAll(Map.of("CLUSTER SLOTS", slots(8000, 8001), "CLUSTER NODES", "myself")));
        return endpoint("cluster: true");
    }

    private static Reply write(Endpoint endpoint, String key) throws Exception {
        try (var session = endpoint.open(Op.Connection.NEW)) {
            return session.write(key, DEADLINE);
        }
    }

    @Test
    void followsAFailoverAndOutlastsSentinel() throws Exception {
        var cache = sentinel("");
        try (var session = cache.open(Op.Connection.REUSED)) {
            assertThat(session.write("w-0", DEADLINE).error()).isEmpty();
            one.scripted.put("SET", "-READONLY replica");
            seed.scripted.put(MASTER, List.of("two", "6379"));
            assertThat(session.write("w-1", DEADLINE).outcome()).isEqualTo(Op.Outcome.FAIL);
            await().atMost(DEADLINE)
                    .until(() -> session.write("w-2", DEADLINE).error().isEmpty());
        }
        assertThat(cache.storedKeys("w-")).containsOnlyKeys("w-2");
        seed.close();
        try (var running = cache.open(Op.Connection.REUSED)) {
            assertThat(running.write("w-3", DEADLINE).error()).isEmpty();
        }
        assertThat(write(cache, "w-4").error()).contains("no client can start");
        assertThatThrownBy(() -> cache.storedKeys("w-")).isInstanceOf(IOException.class);
    }

    @Test
    void logsInToSentinelOnlyIfItMust() {
        var cache = sentinel("secret: login");
        one.login = "app " + TestClients.PASSWORD;
        assertThat(cache.ping().instance()).isEqualTo("10.42.0.7");
        assertThat(seed.heard).doesNotContain("AUTH");
        seed.login = one.login;
        assertThat(cache.ping().error()).isEmpty();
    }

    @Test
    void logsInToSentinelWithItsOwnSecret() {
        seed.login = "watcher " + TestClients.PASSWORD;
        one.login = "app " + TestClients.PASSWORD;
        var error = sentinel("secret: login").ping().error();
        assertThat(new RedisProtocol().advice(error, false).orElseThrow()).contains("sentinelSecret");
        var keys = "secret: login, sentinelSecret: watch, sentinelUsername: watcher";
        assertThat(sentinel(keys).ping().error()).isEmpty();
        assertThat(TestClients.parse("cache", "redis: cache, sentinel: main, " + keys)
                        .secrets())
                .containsExactly("login", "watch");
    }

    @Test
    void aPeerThatDemandsALoginChangesNothingForTheOthers() throws Exception {
        var cache = sentinel("secret: login");
        two.login = "another deployment";
        assertThat(cache.storedKeys("w-")).isEmpty();
        assertThat(seed.heard).doesNotContain("AUTH");
    }

    @Test
    void skipsPeersThatAreDownAndAsksTheOthersTogether() throws Exception {
        sentinel("");
        seed.scripted.put(
                "SENTINEL sentinels",
                List.of(
                        List.of("ip", "replaced", "port", "1", "flags", "s_down,sentinel,disconnected"),
                        List.of("ip", "peer-1", "port", "1", "flags", "sentinel"),
                        List.of("ip", "peer-2", "port", "1", "flags", "sentinel,disconnected")));
        var asked = new CopyOnWriteArrayList<String>();
        var client = TestClients.parse("cache", "redis: cache, sentinel: main");
        var cache = client.protocol()
                .endpoint(TestClients.spec(client, "seed:6379").through((host, port) -> {
                    asked.add(host);
                    if (host.startsWith("peer")) {
                        await().atMost(DEADLINE).until(() -> asked.containsAll(List.of("peer-1", "peer-2")));
                    }
                    return route(host, port);
                }));
        assertThat(cache.storedKeys("w-")).isEmpty();
        assertThat(asked).contains("peer-1", "peer-2").doesNotContain("replaced");
    }

    @Test
    void refusesADisputedOrFormerPrimary() throws Exception {
        var cache = sentinel("");
        two.scripted.putAll(Map.of(MASTER, List.of("two", "6379"), "CLIENT", "laddr=10.42.0.8:6379"));
        assertThatThrownBy(() -> cache.storedKeys("w-")).hasMessageContaining("another primary");
        one.scripted.put("ROLE", List.of("slave"));
        assertThat(write(cache, "w-0").error()).contains("not a primary");
    }

    @Test
    void aWriteThatTooFewReplicasConfirmIsUnknown() throws Exception {
        var cache = sentinel("wait: 2");
        for (var response : List.<Object>of(1, "-NOPERM wait")) {
            one.scripted.put("WAIT 2", response);
            assertThat(write(cache, "w-0").outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        }
        one.scripted.put("WAIT 2", 2);
        assertThat(write(cache, "w-1").error()).isEmpty();
    }

    @Test
    void aNewConnectionToAClusterNeedsItsService() throws Exception {
        var cache = cluster();
        assertThat(cache.ping().error()).isEmpty();
        seed.close();
        assertThat(write(cache, "w-0").error()).contains("no client can start");
    }

    @Test
    void readsBackFromEveryShardOrNotAtAll() throws Exception {
        var cache = cluster();
        for (var key = 0; key < 8; key++) {
            assertThat(write(cache, "w-" + key)).isEqualTo(Reply.ok("10.42.0.7", 0));
        }
        assertThat(cache.storedKeys("w-")).hasSize(8);
        one.keys.putAll(two.keys);
        two.keys.clear();
        assertThat(cache.storedKeys("w-")).hasSizeBetween(1, 7);

        two.role = "slave";
        assertThatThrownBy(() -> cache.storedKeys("w-")).hasMessageContaining("READONLY");
        two.scripted.put("CLUSTER NODES", "myself [9000->-abc]");
        assertThatThrownBy(() -> cache.storedKeys("w-")).hasMessageContaining("migrating");
        two.scripted.put("CLUSTER SLOTS", slots(10, 11));
        assertThatThrownBy(() -> cache.storedKeys("w-")).hasMessageContaining("other primaries");
        seed.scripted.put("CLUSTER SLOTS", slots(10, 12));
        assertThatThrownBy(() -> cache.storedKeys("w-")).hasMessageContaining("16383 of 16384");
    }

    @ParameterizedTest
    @CsvSource({
        "MOVED 1 seed:6379, OK, false",
        "ASK 1 seed:6379, OK, true",
        "MOVED 1 one:6379, FAIL, false",
        "MOVED 1 gone:6379, FAIL, false"
    })
    void followsRedirections(String redirection, Op.Outcome outcome, boolean asks) throws Exception {
        var cache = cluster();
        seed.scripted.put("ASKING", "OK");
        List.of(one, two).forEach(node -> node.scripted.put("SET", "-" + redirection));
        assertThat(write(cache, "w-0").outcome()).isEqualTo(outcome);
        assertThat(seed.heard.contains("ASKING")).isEqualTo(asks);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster: true | only some keys",
                "sentinel: main | leads to Sentinels",
                "sentinelSecret: watch | no effect without",
                "sentinel: main, sentinelPasswordKey: pw | no effect without",
                "sentinel: true | invalid value",
                "sentinel: main, cluster: true | both"
            })
    void refusesWhatItCannotCheck(String keys, String error) {
        var file = "{stack: a, clients: {c: {redis: c, " + keys
                + "}}, promises: {recoveryTime: 30s, redundancyTime: 3m, monotonicReads: [c]}}";
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("stack.yaml", file), Path.of(".")))
                .hasMessageContaining(error);
    }
}
