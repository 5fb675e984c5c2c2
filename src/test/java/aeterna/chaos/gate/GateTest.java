package aeterna.chaos.gate;

import static aeterna.chaos.fakes.JudgedTrials.dataLoss;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Series;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GateTest {
    private final JudgedTrials before = new JudgedTrials("run-1", "A.a");
    private final JudgedTrials now = new JudgedTrials("run-2", "A.a");

    private Gate gate() {
        return Gate.of(Baseline.of(before.histories()), now.histories());
    }

    private boolean decided() {
        return new GatePolicy(Baseline.of(before.histories())).decided(new Series(now.histories()));
    }

    private static long[] times(int trials, long around) {
        return LongStream.range(0, trials).map(i -> around + 50 * (i % 5 - 2)).toArray();
    }

    @Test
    void theSameAgainPassesAndSaysWhatItCouldHaveDetected() {
        before.recovered(times(10, 3_000));
        now.recovered(times(5, 3_000));
        assertThat(gate().exitCode()).isZero();
        assertThat(gate()).hasToString("passed; recovery times compared: 1; smallest detectable slowdown: 14 %");
        assertThat(gate().withinTolerance())
                .containsExactly(
                        "A.a: recoveryTime: 3 s became 3 s (+0 %), medians of 10 and 5 trials; detectable: 14 %");
        assertThat(decided()).isTrue();
    }

    @Test
    void aSlowerMedianFailsAlsoUnderARaisedLimit() {
        before.recovered(times(10, 3_000));
        now.limit(45).recovered(times(5, 3_900));
        assertThat(gate().exitCode()).isOne();
        assertThat(gate().worse())
                .containsExactly("A.a: recoveryTime: 3 s became 3.9 s (+30 %), medians of 10 and 5 trials;"
                        + " no pod failure or failover was observed during the outage");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 29})
    void fourOfFiveTrialsSixTimesSlowerFail(int baselineTrials) {
        before.recovered(times(baselineTrials, 5_000));
        now.recovered(29_000, 29_000, 4_800, 29_000, 29_000);
        assertThat(gate().exitCode()).isOne();
        assertThat(gate().worse())
                .singleElement()
                .asString()
                .contains("4 took over 11 s, compared with 0 in the baseline");
    }

    @Test
    void aBaselineOfOneTrialPassesNoTime() {
        before.recovered(390);
        now.recovered(times(5, 29_000));
        assertThat(gate().exitCode()).isEqualTo(3);
        assertThat(gate().unproven())
                .singleElement()
                .asString()
                .contains("0.39 s became 29 s", "the baseline has fewer than 5");
        assertThat(gate())
                .hasToString("UNPROVEN: 1 without enough evidence; recovery times compared: 0, not compared: 1;"
                        + " smallest detectable slowdown: none");
        assertThat(decided()).as("more trials of the run do not help").isTrue();
        assertThat(new GatePolicy(Baseline.of(before.histories())).unprovable(List.of("A.a", "B.b")))
                .containsExactly("A.a", "B.b");
    }

    @Test
    void noisyTimesAreUnprovenUntilTheToleranceIsRuledOut() {
        before.recovered(16_000, 20_000, 25_000, 18_000, 28_000);
        now.recovered(17_000, 21_000, 26_000, 19_000);
        assertThat(decided()).isFalse();
        now.recovered(29_000);
        assertThat(decided()).isFalse();
        assertThat(gate().unproven())
                .singleElement()
                .asString()
                .contains("may be up to 46 % slower, and the tolerance is 30 %");
        assertThat(new GatePolicy(Baseline.of(before.histories()), OptionalDouble.of(0.5))
                        .compare(now.histories(), List.of("A.a"))
                        .passed())
                .isTrue();
    }

    @Test
    void aLongNoisyBaselineWidensTheDefaultToleranceAndTheGateSaysSo() {
        for (var i = 0; i < 4; i++) {
            before.recovered(2_000, 4_000, 7_000, 11_000, 15_000);
            now.recovered(2_000, 4_000, 7_000, 11_000, 15_000);
        }
        assertThat(gate().passed()).isTrue();
        assertThat(gate().toString()).contains("with a tolerance widened for noise: 1");
        assertThat(gate().withinTolerance())
                .singleElement()
                .asString()
                .contains("slower, which is within the baseline's noise");
        var strict = new GatePolicy(Baseline.of(before.histories()), OptionalDouble.of(0.3));
        assertThat(strict.compare(now.histories(), List.of("A.a")).exitCode()).isEqualTo(3);
    }

    @Test
    void aFirstBrokenIsWorse() {
        before.recovered(3_000);
        now.recovered(3_000, 31_000);
        assertThat(gate().worse()).containsExactly("A.a: HELD became BROKEN: as it was");
    }

    @Test
    void aVoidIsUnprovenAndNotWorse() {
        before.recovered(times(10, 3_000));
        now.recovered(times(5, 3_000)).trial(now.recovery(Verdict.VOID, Optional.empty()));
        assertThat(gate().exitCode()).isEqualTo(3);
        assertThat(gate().unproven()).containsExactly("A.a: HELD became VOID: as it was");
    }

    @Test
    void excusedMissesCountInTimesAndKeptRates() {
        before.recovered(times(10, 20_000));
        var excused = now.recovery(Verdict.VOID, Optional.of(Duration.ofSeconds(40)));
        now.trial(excused, dataLoss(Verdict.HELD));
        assertThat(gate().exitCode()).isEqualTo(3);
        for (var i = 0; i < 4; i++) {
            now.trial(excused, dataLoss(Verdict.HELD));
        }
        assertThat(gate().worse())
                .contains("A.a: held in 0 of 5 trials, compared with 10 of 10 in the baseline")
                .anyMatch(line -> line.contains("20 s became 40 s"));
    }

    @Test
    void newDataLossInAnExperimentThatWasBrokenAlreadyIsWorse() {
        before.recovered(times(5, 40_000));
        now.recovered(times(5, 40_000));
        assertThat(gate().passed()).isTrue();
        now.trial(now.recovery(40_000), dataLoss(Verdict.BROKEN));
        assertThat(gate().worse())
                .containsExactly("A.a: noDataLoss is BROKEN, but was never BROKEN in the baseline: the ledger says so");
    }

    @Test
    void anOldBaselineCannotVouchForAPromiseWithoutATime() {
        var old = new Baseline.ScenarioBaseline(
                Verdict.BROKEN,
                new TreeMap<>(Map.of(
                        "served again within 30 s",
                        LongStream.of(times(5, 40_000)).boxed().toList())));
        var baseline =
                new Baseline(List.of("r"), "fake", "two-nodes", "recommended", new TreeMap<>(Map.of("A.a", old)));
        now.recovered(times(5, 40_000));
        assertThat(Gate.of(baseline, now.histories()).passed()).isTrue();
        now.trial(now.recovery(40_000), dataLoss(Verdict.BROKEN));
        assertThat(Gate.of(baseline, now.histories()).unproven())
                .singleElement()
                .asString()
                .contains("noDataLoss is BROKEN");
    }

    @Test
    void aPromiseThatIsNoLongerJudgedIsUnproven() {
        before.recovered(times(5, 40_000));
        now.recovered(times(5, 40_000)).trial(now.recovery(40_000), dataLoss(Verdict.VOID));
        assertThat(gate().unproven())
                .containsExactly("A.a: noDataLoss is in the baseline, but this run evaluated it in only 5 of 6 trials");
    }

    @Test
    void lateThatBecomesNeverIsWorse() {
        before.recovered(times(5, 40_000));
        now.recovered(times(5, 40_000)).trial(now.recovery(Verdict.BROKEN, Optional.empty()), dataLoss(Verdict.HELD));
        assertThat(gate().worse())
                .containsExactly(
                        "A.a: recoveryTime: never finished in 1 of 6 trials, but always finished in the baseline");
    }

    @Test
    void aLowerKeptRatePassesOnlyWhileChanceExplainsIt() {
        before.recovered(times(18, 29_000)).recovered(31_000, 31_000);
        now.recovered(times(4, 29_000)).recovered(31_000);
        assertThat(gate().exitCode()).isZero();
        now.recovered(31_000, 31_000);
        assertThat(gate().exitCode()).isEqualTo(3);
        assertThat(decided()).isFalse();
        now.recovered(times(5, 31_000));
        assertThat(gate().worse()).contains("A.a: held in 4 of 12 trials, compared with 18 of 20 in the baseline");
    }

    @Test
    void onlyRequiredExperimentsNeedEvidence() {
        var other = new JudgedTrials("run-1", "B.b").recovered(3_000).histories();
        var policy = new GatePolicy(Baseline.of(
                Stream.concat(before.recovered(times(5, 3_000)).histories().stream(), other.stream())
                        .toList()));
        var run = now.recovered(times(5, 3_000)).histories();
        assertThat(Gate.of(policy.baseline(), run).unproven())
                .containsExactly("1 of 2 required experiments were not run: B.b");
        assertThat(policy.compare(run, List.of("A.a")).passed()).isTrue();
        assertThat(policy.compare(run, List.of()).exitCode()).isEqualTo(3);

        var more = Stream.concat(run.stream(), new JudgedTrials("run-2", "C.c").recovered(3_000).histories().stream())
                .toList();
        assertThat(policy.compare(more, List.of("A.a", "C.c")).unproven())
                .containsExactly("C.c is not in the baseline");
        assertThat(policy.compare(more, List.of("A.a")).toString())
                .startsWith("passed, but some results were not compared");
    }

    @Test
    void otherFlavoursOrNodeTimersAreRefusedWithTheFixUnlessUnknown() {
        before.recovered(3_000);
        now.under("offline", "").recovered(3_000);
        assertThat(gate().worse()).isEmpty();
        now.under("offline", "stock").recovered(3_000);
        assertThatThrownBy(this::gate).isInstanceOfSatisfying(Problem.class, refused -> {
            assertThat(refused).hasMessageContaining("node timers 'tuned', but this run has 'stock'");
            assertThat(refused.remedy()).startsWith("Run with --timers tuned, or");
        });
        var real = new JudgedTrials("run-2", "A.a")
                .under("real", "tuned")
                .recovered(3_000)
                .histories();
        assertThatThrownBy(() -> Gate.of(Baseline.of(before.histories()), real))
                .isInstanceOfSatisfying(Problem.class, refused -> {
                    assertThat(refused)
                            .hasMessageContaining("flavours 'postgres=offline', but this run has 'postgres=real'");
                    assertThat(refused.remedy()).startsWith("Run with --flavor postgres=offline, or");
                });
    }

    @Test
    void aBaselineOfAnotherTopologyProfileOrProviderIsRefused() {
        var scenarios = Baseline.of(before.recovered(3_000).histories()).scenarios();
        var run = now.recovered(3_000).histories();
        assertThatThrownBy(
                        () -> Gate.of(new Baseline(List.of("r"), "kind", "two-nodes", "recommended", scenarios), run))
                .isInstanceOf(Problem.class)
                .hasMessage(
                        "cannot compare this run with the baseline (run r): the baseline has provider 'kind', but this run has 'fake'");
        assertThatThrownBy(
                        () -> Gate.of(new Baseline(List.of("r"), "fake", "two-zones", "recommended", scenarios), run))
                .hasMessageContaining("topology 'two-zones'");
        assertThatThrownBy(
                        () -> Gate.of(new Baseline(List.of("r"), "fake", "two-nodes", "as-documented", scenarios), run))
                .hasMessageContaining("profile 'as-documented'");
    }
}
