package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.workload.ClientWork;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteGuardTest {
    private static void answerRisk(ProbeRig rig, Reply risk) {
        var real = rig.cluster.http;
        rig.cluster.http = request -> request.contains("/risk/")
                ? JsonText.write(new ProbeAnswer("", 0, risk, List.of(), true, List.of()))
                : real.apply(request);
    }

    @Test
    void aRiskIsRefusedBeforeTheFirstWrite() throws IOException {
        try (var rig = new ProbeRig();
                var probes = rig.opened()) {
            answerRisk(rig, Reply.fail("a publication"));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEqualTo("a publication");
            assertThat(probes.refusal().orElseThrow().remedy()).contains("riskReplication: true");
            assertThat(rig.stored).isEmpty();
        }
    }

    @Test
    void aServerThatCannotBeCheckedGetsNoWriteUntilItCan() throws IOException {
        try (var rig = new ProbeRig();
                var probes = rig.opened()) {
            answerRisk(rig, Reply.unknown("starting up"));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEqualTo("starting up");
            assertThat(probes.refusal()).isEmpty();
            assertThat(rig.stored).isEmpty();

            answerRisk(rig, Reply.ok("", 0));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEmpty();
            assertThat(rig.stored).containsExactly("key-1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedisThatHasFilledUpGetsNoFurtherKeyWithoutConsent(boolean consent) throws IOException {
        try (var rig = new ProbeRig();
                var redis = new FakeRedis();
                var probes = new Probes(
                        rig.cluster, ProbeRig.ZONES, "registry/probe:1", "", ProbeMain.DEFAULT_CLIENT_TIMEOUT)) {
            var client = TestClients.parse("cache", "redis: 'cache:6379', riskEviction: " + consent);
            probes.open(() -> List.of(new PlannedClient(
                    "redis",
                    TestClients.spec(client, "127.0.0.1:" + redis.port()),
                    new ClientWork(true, Duration.ofMillis(100)))));

            redis.scripted.put("INFO memory", "used_memory:1000\r\nmaxmemory:1000000000\r\n");
            assertThat(probes.endpoint("cache").prove("key-1", "key-9").error()).isEmpty();
            redis.scripted.put("INFO memory", "used_memory:999000000\r\nmaxmemory:1000000000\r\n");
            probes.endpoint("cache").prove("key-2", "key-9");

            assertThat(redis.keys.containsKey("chaos:key-2")).isEqualTo(consent);
            assertThat(probes.refusal().isEmpty()).isEqualTo(consent);
        }
    }
}
