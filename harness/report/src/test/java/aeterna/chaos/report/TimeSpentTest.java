package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.output.ConsoleSummary;
import aeterna.chaos.report.page.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TimeSpentTest {
    private static final long SECOND = 1_000_000_000;

    private static Histories phases(Map<Phase, Integer> beginnings) {
        var histories = new Histories();
        new TreeMap<>(beginnings)
                .forEach((phase, second) -> histories.add(new Entry.PhaseBegan(second * SECOND, phase)));
        return histories;
    }

    private static Entry prepared(Activity activity, int seconds) {
        return new RunEvent.Prepared(0, activity, Duration.ofSeconds(seconds));
    }

    private static Entry judged(int second) {
        return new Entry.Judged(second * SECOND, Verdict.HELD, "every promise was kept");
    }

    private static final List<History> RUN = List.of(
            phases(Map.of(
                            Phase.STEADY,
                            0,
                            Phase.WARM_UP,
                            2,
                            Phase.INJECT,
                            12,
                            Phase.HOLD,
                            13,
                            Phase.HEAL,
                            30,
                            Phase.LINGER,
                            31))
                    .add(prepared(Activity.TESTBED, 20))
                    .add(prepared(Activity.DEPLOY, 100))
                    .add(judged(46))
                    .history(),
            phases(Map.of(Phase.WARM_UP, 0, Phase.REDUNDANT, 10, Phase.READ_BACK, 25))
                    .add(prepared(Activity.REPAIR, 6))
                    .add(judged(28))
                    .history());

    @Test
    void theConsoleAddsUpEachActivityInOrder() {
        assertThat(TimeSpent.of(RUN).text()).isEqualTo("""
            Time spent: 3 min 20 s
              testbed                                       20 s   10 %
              deployment until steady state           1 min 40 s   50 %
              waits and repairs between experiments        6.0 s    3 %
              checks before the fault                      2.0 s    1 %
              baseline                                      20 s   10 %
              inject, confirm and remove the fault         2.0 s    1 %
              fault duration and client recovery            17 s    9 %
              recovery to full redundancy                   15 s    8 %
              observation                                   15 s    8 %
              read-back                                    3.0 s    2 %
            """);
    }

    @Test
    void theLastLineIncludesTheTimeForTheReport() {
        assertThat(ConsoleSummary.of(
                                Printed.report(RUN), Duration.ofSeconds(40), TextLayout.UNWRAPPED, Path.of("/project"))
                        .get(0))
                .contains(" in 4 min.");
    }

    @Test
    void theSummaryAndThePageHaveTheSameTimes() throws IOException {
        assertThat(Summary.of(RUN).timeSpentMs())
                .containsEntry("deploy", 100_000L)
                .containsEntry("read_back", 3_000L)
                .hasSize(10);
        assertThat(Page.of(new Report(new RunDirectory(Path.of("no-such-run")), RUN, List.of())))
                .contains("Time spent: 3 min 20 s", "<td>baseline</td><td>20 s</td><td>10 %</td>");
    }

    @Test
    void aHistoryThatWasCutOffCountsUntilItsLastTimedEntry() {
        var cut = phases(Map.of(Phase.HOLD, 0))
                .add(new Entry.Served(7 * SECOND))
                .add(JudgedTrials.dataLoss(Verdict.HELD))
                .history();
        assertThat(TimeSpent.of(List.of(cut)).millis()).isEqualTo(Map.of("hold", 7_000L));
    }
}
