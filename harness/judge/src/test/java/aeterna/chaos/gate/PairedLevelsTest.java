package aeterna.chaos.gate;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.model.results.SideBySide;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the gate compares between two versions besides their promised times. */
class PairedLevelsTest {
    private final JudgedTrials release = new JudgedTrials("run", "shop.crash");
    private final JudgedTrials reference = new JudgedTrials("run", "shop.crash");

    private static void trial(JudgedTrials version, long medianMs, long p90Ms, double errors) {
        var fast = new ReleaseEvent.BaselineLatency(ofMillis(2), ofMillis(4));
        var writer = new ReleaseEvent.BaselineLatency(ofMillis(medianMs), ofMillis(p90Ms));
        version.disrupted(1_000, 1_000)
                .with(new ReleaseEvent.ClientsMeasured(
                        9,
                        Map.of("reader", fast, "writer", writer),
                        Optional.of(new ReleaseEvent.ErrorRate(errors, 0.05))));
    }

    private GateResult gate() {
        return new GatePolicy(Optional.empty(), false, SlowdownTolerance.DEFAULT)
                .against("main", reference.histories())
                .compare(release.histories(), GateScope.ALL);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        5,   9,   0.001,
        200, 240, 0.001,
        5,   9,   0.004,
        510, 520, 0.001, 'the median latency of writer before the fault is 0.51 s, and 0.005 s in the reference'
        5,   400, 0.001, the p90 latency of writer
        5,   9,   0.045, errorRate
        """)
    void aReleaseThatKeepsItsPromisesCanStillBeWorse(long median, long p90, double errors, String failure) {
        for (var pair = 0; pair < 4; pair++) {
            trial(release, median, p90, errors);
            trial(reference, 5, 9, 0.001);
        }

        assertThat(gate().exitCode()).isEqualTo(failure == null ? 0 : 1);
        assertThat(gate().worse()).allMatch(line -> line.contains(failure));
    }

    @Test
    void oneSlowBaselineIsNoise() {
        trial(release, 510, 520, 0);
        trial(release, 5, 9, 0);
        trial(reference, 5, 9, 0);
        trial(reference, 5, 9, 0);

        assertThat(gate().exitCode()).isZero();
    }

    @Test
    void aShortageOfOnlyTheReleaseIsUnproven() {
        var shortage = new RunEvent.CpuShortage(1, 2, 0, 3, RunEvent.ShortageResponse.PROCEED);
        release.recovered(1_000, 1_000).with(shortage);
        reference.recovered(1_000, 1_000);
        assertThat(gate().unproven())
                .containsExactly("shop.crash: only the release was short of CPU, in 1 of 2 attempts");

        reference.with(shortage);
        assertThat(gate().exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void excusedMissesAreAShortageOnlyInMostTrials(int excused, boolean shortage) {
        for (var number = 1; number <= 3; number++) {
            var attempt = new Trial(number, Trial.OPEN_ENDED, 1);
            if (number <= excused) {
                release.as(attempt).starved().as(attempt.again()).recovered(1_000);
                attempt = attempt.again().again();
            }
            release.as(attempt).recovered(1_000);
            reference.recovered(1_000);
        }

        assertThat(gate().unproven().toString().contains("only the release was short of CPU"))
                .isEqualTo(shortage);
    }

    @Test
    void moreMemoryOfAChangedWorkloadIsMarkedAndFailsNothing() {
        var store = new ReleaseEvent.WorkloadUsage("same", 5, 1 << 20);
        for (var pair = 0; pair < 2; pair++) {
            release.disrupted(0, 0)
                    .with(new ReleaseEvent.ResourcesUsed(
                            1, Map.of("db", store, "web", new ReleaseEvent.WorkloadUsage("b", 12, 110 << 20))));
            reference
                    .disrupted(0, 0)
                    .with(new ReleaseEvent.ResourcesUsed(
                            1, Map.of("db", store, "web", new ReleaseEvent.WorkloadUsage("a", 5, 7 << 20))));
        }

        assertThat(gate().exitCode()).isZero();
        assertThat(gate().figures())
                .extracting(SideBySide::text)
                .containsExactly(
                        "median latency 2.0 ms, reference 2.0 ms",
                        "p99 latency 9.0 ms, reference 9.0 ms",
                        "failed requests 0, reference 0",
                        "downtime 0 s, reference 0 s",
                        "CPU of web 12m, reference 5m",
                        "memory of web 110 MiB, reference 7 MiB ▲ at least doubled");
    }
}
