package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.queue.ConsumedEndpoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EarlierMessagesTest {
    @Test
    void aLogsEarlierMessagesAreReadWithoutADrain() throws Exception {
        var time = new SimulatedTime();
        var log = new SimulatedQueue(new SimulatedFault(time), true, ClientNaming.TESTBED)
                .with(SimulatedQueue.QueueQuirk.CANNOT_DRAIN, When.ALWAYS);
        log.write("old-1", Duration.ofSeconds(1));

        try (var endpoint = ConsumedEndpoint.start(log, Duration.ofSeconds(1), time, entry -> {})) {
            assertThat(endpoint.storedKeys("old-")).containsOnlyKeys("old-1");
        }
    }
}
