package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.client.MemoryEndpoint;
import aeterna.chaos.junit.OnTestbed;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the clients rely on. It runs against the substitute, and with {@code -Dchaos.chart} against Aeterna's own server. */
@OnTestbed
class ApiContractIT {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final String key = "contract-" + Timekeeper.system().wallTime().toEpochMilli();

    @Test
    void aTenantIsCreatedOnceAndFound(AeternaStack stack) throws Exception {
        try (var client = stack.api().open(Op.Connection.REUSED)) {
            assertThat(client.read(DEADLINE).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(client.readKey(key, DEADLINE).readResult()).isEqualTo(Op.ReadResult.ABSENT);
            assertThat(client.write(key, DEADLINE).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(client.readKey(key, DEADLINE).readResult()).isEqualTo(Op.ReadResult.FOUND);

            var again = client.write(key, DEADLINE);
            assertThat(again.error()).contains("400", "tenant_create_failed");
            assertThat(again.outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        }
        assertThat(stack.api().storedKeys(key)).containsExactly(Map.entry(key, 1));
    }

    @Test
    void anArchivedTenantIsStillFoundAndListed(AeternaStack stack) throws Exception {
        try (var client = stack.api().open(Op.Connection.REUSED)) {
            assertThat(client.write(key, DEADLINE).outcome()).isEqualTo(Op.Outcome.OK);

            stack.archiveEarlierWrites();

            assertThat(client.readKey(key, DEADLINE).readResult()).isEqualTo(Op.ReadResult.FOUND);
        }
        assertThat(stack.api().storedKeys(key)).containsExactly(Map.entry(key, 1));
    }

    @Test
    void memoriesAreStoredOrDefinitelyUnsupported(AeternaStack stack) throws Exception {
        var memories = new MemoryEndpoint(
                "memories", "http://" + stack.settings().testbed().address(30080));
        assertThat(memories.isSupported()).isEqualTo(stack.api().storesMemories());

        try (var client = stack.memoriesOrPoints().open(Op.Connection.REUSED)) {
            assertThat(client.write(key, DEADLINE).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(client.read(DEADLINE).outcome()).isEqualTo(Op.Outcome.OK);
        }
        assertThat(stack.memoriesOrPoints().storedKeys(key)).containsExactly(Map.entry(key, 1));
    }
}
