package aeterna.chaos.gate;

import static aeterna.chaos.fakes.JudgedTrials.dataLoss;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GateTest {
    private final JudgedTrials before = new JudgedTrials("run-1", "A.a");
    private final JudgedTrials now = new JudgedTrials("run-2", "A.a");

    private static GateResult gateWith(Baseline baseline, List<History> run) {
        return new GatePolicy(baseline).compare(run, GateScope.ALL);
    }

    private GatePolicy policy(String margin, String maxSlowdown) {
        return new GatePolicy(
                Optional.of(Baseline.of(before.histories())), true, SlowdownTolerance.parse(margin, maxSlowdown));
    }

    private GateResult gate() {
        return gateWith(Baseline.of(before.histories()), now.histories());
    }

    /** The gate without options, which uses a baseline if there is one. */
    private GateResult defaultGate(GateScope scope) {
        var baseline =
                Optional.of(before.histories()).filter(all -> !all.isEmpty()).map(Baseline::of);
        return new GatePolicy(baseline, false, SlowdownTolerance.DEFAULT).compare(now.histories(), scope);
    }

    private static long[] seconds(String times) {
        return Stream.of(times.split(" "))
                .mapToLong(time -> Math.round(1_000 * Double.parseDouble(time)))
                .toArray();
    }

    private static Expectation either(String... promises) {
        return new Expectation(Expectation.Word.EITHER, "known", List.of(promises), Map.of(), List.of(), Map.of());
    }

    /** Repeats those times until the gate has enough, or a budget of 30 trials ends. */
    private int sequential(GatePolicy policy, String times) {
        var cycle = seconds(times);
        do {
            now.recovered(cycle[now.histories().size() % cycle.length]);
        } while (!policy.decided(new Series(now.histories())) && now.histories().size() < 30);
        return policy.compare(now.histories(), GateScope.ALL).exitCode();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "unchanged,                       13 14 15 14 14, 15,          0, 1",
        "tripled but far below the limit, 0.3 0.3 0.3,    0.9,         0, 1",
        "within the margin,               14 14 14,       16.9,        0, 8",
        "beyond the margin,               14 14 14,       17.1,        1, 6",
        "over the margin within noise,    12 14 16,       16 18.5,     0, 8",
        "one slow trial,                  13 14 15,       20 14 14,    0, 3",
        "8 s slower,                      13 14 15 14 14, 22 21 23,    1, 4",
        "a baseline of one trial,         14,             22 21 23,    1, 8",
        "a miss in the baseline,          13 14 15 14 43, 22 21 23,    1, 5",
        "an outlier among slower trials,  5 5 5,          29 9 9 9 9,  1, 8",
        "a new tail,                      5 5 5,          29 5,        3, 8",
        "a known second mode,             5 20 5 20,      20 5,        0, 2",
        "BROKEN as in the baseline,       40 40 40,       40,          1, 1"
    })
    void trialsAreAddedOnlyWhileATimeIsInDoubt(String name, String baseline, String run, int exitCode, int trials) {
        before.recovered(seconds(baseline));
        assertThat(sequential(policy("", ""), run)).as(name).isEqualTo(exitCode);
        assertThat(now.histories()).hasSize(trials);
    }

    @ParameterizedTest
    @CsvSource({"16.5, 0", "22, 3", "31, 1"})
    void aStoredRunOfOneTrialHasAResult(String time, int exitCode) {
        before.recovered(seconds("12 14 16"));
        now.recovered(seconds(time));
        assertThat(gate().exitCode()).isEqualTo(exitCode);
    }

    @Test
    void theResultBoundsTheSlowdownThatItCouldHaveMissed() {
        before.recovered(seconds("12 14 16"));
        now.recovered(15_000);
        // 1 s + t(0.95, 2) * 2 s * sqrt(1/3 + 1)
        assertThat(gate().times().get(0).unseenMs()).contains(7_743L);
    }

    @ParameterizedTest
    @CsvSource({"'', '', 5, 0", "5, '', 5, 1", "'', 30, 5, 1", "'', 30, 3.2, 0", "'', 30, 3.3 4.4, 3", "10, 30, 5, 0"})
    void theToleranceIsConfigurable(String margin, String maxSlowdown, String run, int exitCode) {
        before.recovered(seconds("3 3.1 2.9 3 3"));
        assertThat(sequential(policy(margin, maxSlowdown), run)).isEqualTo(exitCode);
    }

    @Test
    void aRaisedLimitDoesNotWidenTheMargin() {
        before.recovered(seconds("13 14 15"));
        now.limit(300);
        assertThat(sequential(policy("", ""), "22")).isOne();
    }

    @Test
    void aTailFailsAlthoughTheMeanIsUnchanged() {
        for (var i = 0; i < 6; i++) {
            before.recovered(seconds("14 14 14 14"));
            now.recovered(seconds("28 7 7"));
        }
        assertThat(gate().worse()).singleElement().asString().contains("under 22 s in 12 of 18");
    }

    @Test
    void promisesAreCheckedWithoutABaseline() {
        assertThat(sequential(new GatePolicy(Optional.empty(), false, SlowdownTolerance.DEFAULT), "29"))
                .isZero();
        assertThat(now.histories()).hasSize(1);
        assertThat(defaultGate(GateScope.ALL).toString()).contains("times were not compared");
        assertThat(defaultGate(GateScope.only(List.of("A.a", "B.b"))).exitCode())
                .isEqualTo(3);
        now.trial(now.recovery(Verdict.VOID, Optional.empty()));
        assertThat(defaultGate(GateScope.ALL).exitCode()).isEqualTo(3);
        now.recovered(31_000);
        assertThat(defaultGate(GateScope.ALL).exitCode()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "recoveryTime, 1", "noDataLoss, 0"})
    void dataLossFailsUnlessTheExpectationNamesIt(String named, int exitCode) {
        before.trial(dataLoss(Verdict.BROKEN));
        now.expecting(named.isEmpty() ? either() : either(named)).trial(dataLoss(Verdict.BROKEN));
        assertThat(gate().exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"30.1 29 29, 0", "30.1 29, 3", "30.1, 1"})
    void anAcceptedMissMustNotBecomeFrequent(String run, int exitCode) {
        before.recovered(seconds("29 29 29 29 29"));
        now.expecting(either("recoveryTime"));
        assertThat(sequential(policy("", ""), run)).isEqualTo(exitCode);
    }

    @Test
    void excusedMissesCountInTimesAndPassRates() {
        before.recovered(seconds("20 20 20 20 20"));
        for (var i = 0; i < 5; i++) {
            now.trial(now.recovery(Verdict.VOID, Optional.of(Duration.ofSeconds(40))), dataLoss(Verdict.HELD));
        }
        assertThat(gate().worse())
                .anyMatch(line -> line.contains("held in 0 of 5"))
                .anyMatch(line -> line.contains("20 s became 40 s"));
    }

    @Test
    void lateThatBecomesNeverFailsEvenIfItIsAccepted() {
        before.recovered(seconds("40 40 40 40 40"));
        now.expecting(new Expectation(
                Expectation.Word.BROKEN,
                "known",
                List.of("recoveryTime"),
                Map.of(),
                List.of(),
                Map.of("recoveryTime", Expectation.WorstEnding.NEVER)));
        for (var i = 0; i < 5; i++) {
            now.trial(now.recovery(Verdict.BROKEN, Optional.empty()), dataLoss(Verdict.HELD));
        }
        assertThat(gate().worse()).singleElement().asString().contains("finished in 0 of 5");
    }

    @Test
    void aDroppedPromiseIsUnproven() {
        before.recovered(3_000);
        now.trial(now.recovery(3_000));
        assertThat(gate().unproven()).singleElement().asString().contains("noDataLoss");
    }

    @Test
    void notApplicableProvesNothing() {
        now.expecting(new Expectation(
                        Expectation.Word.NOT_APPLICABLE,
                        "known",
                        List.of(),
                        Map.of(),
                        List.of(Reason.values()),
                        Map.of()))
                .trial(now.recovery(Verdict.VOID, Optional.empty()));
        var shard = new GateScope(List.of("A.a"), true, true);
        assertThat(defaultGate(GateScope.ALL).exitCode()).isEqualTo(3);
        assertThat(defaultGate(shard).exitCode())
                .as("other shards may have evidence")
                .isZero();
        before.recovered(3_000);
        assertThat(defaultGate(shard).exitCode())
                .as("it was applicable in the baseline")
                .isEqualTo(3);
    }

    @Test
    void aDemandedBaselineMustHaveTheNamedExperiments() {
        before.recovered(3_000);
        var run = Stream.of(now, new JudgedTrials("run-2", "C.c"))
                .flatMap(one -> one.recovered(3_000).histories().stream())
                .toList();
        var policy = policy("", "");
        assertThat(policy.compare(run, GateScope.only(List.of("A.a", "C.c"))).unproven())
                .containsExactly("C.c is not in the baseline");
        assertThat(policy.compare(run, GateScope.ALL).exitCode()).isZero();
        assertThat(policy.compare(run, GateScope.only(List.of())).exitCode()).isEqualTo(3);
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
        assertThatThrownBy(() -> gateWith(Baseline.of(before.histories()), real))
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
                        () -> gateWith(new Baseline(List.of("r"), "kind", "two-nodes", "recommended", scenarios), run))
                .isInstanceOf(Problem.class)
                .hasMessage(
                        "cannot compare this run with the baseline (run r): the baseline has provider 'kind', but this run has 'fake'");
        assertThatThrownBy(
                        () -> gateWith(new Baseline(List.of("r"), "fake", "two-zones", "recommended", scenarios), run))
                .hasMessageContaining("topology 'two-zones'");
        assertThatThrownBy(() ->
                        gateWith(new Baseline(List.of("r"), "fake", "two-nodes", "as-documented", scenarios), run))
                .hasMessageContaining("profile 'as-documented'");
    }
}
