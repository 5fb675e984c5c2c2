package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that work elsewhere can be lost, and with them what they saw, up to the very end of a run. */
class LostClientsTest extends RunnerRig {
    @Test
    void aRunWhoseClientsAreLostAtItsEndIsVoid() {
        var clients = rig.service.writes(Histories.writer("far away", Duration.ofMillis(100)));
        Workload lostAtTheEnd = (time, recorder) -> {
            var running = clients.start(time, recorder);
            return new Workload.Running() {
                @Override
                public void stop() {
                    running.stop();
                }

                @Override
                public boolean idle() {
                    return running.idle();
                }

                @Override
                public List<Entry.ReadBack> readBack() {
                    recorder.record(new Entry.Voided(time.nanos(), "the clients are gone"));
                    return List.of();
                }

                @Override
                public void close() {
                    running.close();
                }
            };
        };
        assertThat(runVoid(failover(2).under(lostAtTheEnd)).because()).isEqualTo("the clients are gone");
    }
}
