package aeterna.chaos.bench.crash;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleanupTest {
    private static final List<String> TAINT = List.of("node-6: taint: node.kubernetes.io/unreachable=:NoExecute");
    private static final int FOREVER = 3600;

    @ParameterizedTest(name = "residue from {0} s to {1} s")
    @CsvSource({
        "0, 0, true",
        "0, 4, true",
        "0, 30, true",
        "0, 31, false",
        "2, 12, true",
        "2, 31, false",
        "29, 40, false"
    })
    void theTimeRunsUntilTheLastResidueIsGone(int from, int until, boolean met) throws InterruptedException {
        var cleanup = observe(from, until);

        assertThat(cleanup.took()).isEqualTo(Duration.ofSeconds(until));
        assertThat(cleanup.metTarget()).isEqualTo(met);
        assertThat(cleanup.left()).isEmpty();
    }

    @ParameterizedTest(name = "residue from {0} s")
    @CsvSource({"0", "2", "10", "30"})
    void residueThatStaysMissesTheTarget(int from) throws InterruptedException {
        var cleanup = observe(from, FOREVER);

        assertThat(cleanup.metTarget()).isFalse();
        assertThat(cleanup.left()).isEqualTo(TAINT);
    }

    @Test
    void residueAfterACleanInspectionIsReportedAsLate() throws InterruptedException {
        assertThat(observe(0, 4)).isEqualTo(new Cleanup(Duration.ofSeconds(4), TAINT, List.of(), List.of()));
        assertThat(observe(2, 12)).isEqualTo(new Cleanup(Duration.ofSeconds(12), List.of(), TAINT, List.of()));
    }

    private static Cleanup observe(int from, int until) throws InterruptedException {
        var time = new FakeTime();
        var killed = time.nanos();
        return Cleanup.observe(
                () -> {
                    var second = time.since(killed).toSeconds();
                    return second >= from && second < until ? TAINT : List.of();
                },
                time,
                killed);
    }
}
