package aeterna.chaos.bench;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.time.CpuTimes;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CpuBenchTest {
    @Test
    void eachPartCountsOnlyItsOwnBusyTime() {
        var began = Histories.began();
        var second = ofSeconds(1).toNanos();
        var history = new History(List.of(
                began,
                new Entry.PhaseBegan(30 * second, Phase.INJECT),
                new Entry.Healed(40 * second),
                new Entry.PhaseBegan(50 * second, Phase.READ_BACK)));
        var samples = new TreeMap<Instant, CpuTimes>();
        samples.put(began.wallTime(), new CpuTimes(0, 0, 0, 0));
        samples.put(began.wallTime().plusSeconds(20), new CpuTimes(0, 0, 0, 200));
        samples.put(began.wallTime().plusSeconds(30), new CpuTimes(0, 0, 50, 300));
        samples.put(began.wallTime().plusSeconds(40), new CpuTimes(0, 25, 50, 400));
        samples.put(began.wallTime().plusSeconds(50), new CpuTimes(0, 25, 50, 500));

        assertThat(CpuBench.of(history, samples, 2)).isEqualTo(new CpuBench.BusyCpus(1, 1.5, 2));
    }
}
