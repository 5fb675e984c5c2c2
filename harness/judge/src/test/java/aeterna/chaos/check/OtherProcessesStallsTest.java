package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Clients in one process stall together, those in another do not. */
class OtherProcessesStallsTest {
    private static final Client STALLED =
            Histories.writer("stalled", Duration.ofMillis(20)).in("a");

    /** An outage of a second, while the other client's process stands still at its beginning. */
    private static Outage outage(String process) {
        var client = Histories.writer("one", Duration.ofMillis(20)).in(process);
        var history = new Histories()
                .client(STALLED)
                .ok(0, 45)
                .late(45, 60)
                .ok(60, 300)
                .client(client)
                .act(990)
                .ok(0, 50)
                .fail(50, 100)
                .ok(100, 300)
                .end()
                .history();
        return Outages.of(history).get(client).get(0);
    }

    @Test
    void aStallWidensTheErrorOfItsOwnProcessAlone() {
        assertThat(outage("a").stalled()).isTrue();
        assertThat(outage("b").stalled()).isFalse();
        assertThat(outage("b").error())
                .isLessThan(Duration.ofMillis(25))
                .isLessThan(outage("a").error());
    }
}
