package aeterna.chaos.check.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitBrainTest {
    @ParameterizedTest
    @CsvSource({"db write new, db write reused", "db from zone-a write new, db from zone-b write new"})
    void twoWritersOfOneEndpointMustNotReachDifferentLeaders(String one, String other) {
        assertThat(splitBrains(Op.SOLE_LEADER, one, other)).containsExactly("singleLeader");
        assertThat(splitBrains(1, one, other)).containsExactly("singlePrimary.db");
    }

    @ParameterizedTest
    @CsvSource({"db write new, db2 write new", "db from zone-a write new, db2 from zone-a write new"})
    void eachEndpointHasItsOwnLeader(String one, String other) {
        assertThat(splitBrains(Op.SOLE_LEADER, one, other)).isEmpty();
        assertThat(splitBrains(1, one, other)).isEmpty();
    }

    /** The implicit checks that fail if each writer reaches its own instance for 10 s. */
    private static List<String> splitBrains(int timeline, String... writers) {
        var histories = new Histories().act(0);
        for (var writer = 0; writer < writers.length; writer++) {
            histories.client(Histories.writer(writers[writer], Duration.ofMillis(200)));
            for (var i = writer; i < 100; i += writers.length) {
                histories.acknowledged(i, i * 100L, i * 100L + 1, "pod-" + writer, timeline);
            }
        }
        var history = histories.history();
        return ImplicitChecks.safety(history, List.of()).stream()
                .map(check -> check.judge(history))
                .filter(finding -> finding.reason() == Reason.SPLIT_BRAIN)
                .map(Finding::id)
                .toList();
    }
}
