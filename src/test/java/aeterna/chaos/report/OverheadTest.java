package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverheadTest {
    private static History history(long end, Map<Phase, Long> beginnings) {
        var histories = new Histories();
        new TreeMap<>(beginnings)
                .forEach((phase, second) -> histories.add(new Entry.PhaseBegan(second * 1_000_000_000, phase)));
        return histories
                .add(new Entry.Judged(end * 1_000_000_000, Verdict.HELD, "every promise was kept"))
                .history();
    }

    @Test
    void whatARunWaitsForIsNotTheHarnessesOwnShare() {
        var quick = history(40, Map.of(Phase.STEADY, 0L, Phase.HOLD, 3L, Phase.LINGER, 30L, Phase.EVIDENCE, 38L));
        var slow = history(70, Map.of(Phase.WARM_UP, 0L, Phase.REDUNDANT, 9L, Phase.READ_BACK, 60L));

        assertThat(Overhead.of(List.of(quick, slow)))
                .isEqualTo(new Overhead(
                        2, Duration.ofSeconds(110), Duration.ofSeconds(24), Duration.ofSeconds(19), Phase.READ_BACK));
        assertThat(Overhead.of(List.of(quick)))
                .hasToString("1 scenario in 40 s; beyond act, hold, recovery and observation 5 s\n"
                        + "  the longest of these steps: steady?");
    }

    @Test
    void anActOfMinutesIsWaitedFor() {
        var histories = new Histories()
                .add(new Entry.PhaseBegan(0, Phase.INJECT))
                .add(Histories.injecting(2_000_000_000L))
                .add(new Entry.InjectionDone(602_000_000_000L))
                .add(new Entry.PhaseBegan(602_000_000_000L, Phase.WITNESS))
                .add(new Entry.Judged(607_000_000_000L, Verdict.HELD, "every promise was kept"));
        var overhead = Overhead.of(List.of(histories.history()));
        assertThat(overhead.total()).isEqualTo(Duration.ofSeconds(607));
        assertThat(overhead.beyond()).isEqualTo(Duration.ofSeconds(2));
    }
}
