package aeterna.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.verdict.trial.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which baselines the gate uses and refuses. */
class BaselineMatchTest {
    private final JudgedTrials before = new JudgedTrials("run-1", "A.a");

    private final JudgedTrials now = new JudgedTrials("run-2", "A.a");

    @TempDir
    private Path folder;

    private static Baseline recorded(JudgedTrials trials) {
        return Baseline.of(trials.recovered(3_000, 3_100, 2_900, 3_000, 3_000).histories());
    }

    private static GatePolicy byDefault(Baseline baseline) {
        return new GatePolicy(Optional.of(baseline), false, SlowdownTolerance.DEFAULT);
    }

    private GateResult gateSlowerRun(Baseline baseline) {
        now.recovered(22_000, 23_000, 21_000, 22_000, 22_000);
        return byDefault(baseline).compare(now.histories(), GateScope.ALL);
    }

    private void assertRefused(GatePolicy policy, String cause) {
        var setting = now.recovered(3_000).histories().get(0).began().setting();
        assertThatThrownBy(() -> policy.promisesOnly(setting)).isInstanceOfSatisfying(Problem.class, refused -> {
            assertThat(refused).hasMessageContaining(cause);
            assertThat(refused.remedy()).contains("--against", "--no-baseline");
        });
    }

    @Test
    void aLikeHostIsCompared() {
        before.on(2, 2, 60);
        now.on(2, 1.6, 70);
        assertThat(gateSlowerRun(recorded(before)).exitCode()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 60", "2, 1, 60", "2, 2, 75", "2, 2, 45"})
    void anUnlikeHostIsRefused(int cpus, double free, long millis) {
        before.on(2, 2, 60);
        now.on(cpus, free, millis);

        assertRefused(byDefault(recorded(before)), "host '2 CPUs, 2.0 free, benchmark 60 ms'");
    }

    @Test
    void anotherSettingIsRefused() {
        now.under("real", "tuned");

        assertRefused(byDefault(recorded(before)), "postgres=real");
    }

    @ParameterizedTest
    @CsvSource({"true, this run", "false, the baseline"})
    void anUnknownHostIsComparedWithAWarning(boolean inBaseline, String unknown) {
        (inBaseline ? before : now).on(2, 2, 60);
        var result = gateSlowerRun(recorded(before));
        assertThat(result.exitCode()).isOne();
        assertThat(result.notCompared()).singleElement().asString().startsWith(unknown + " does not record its host");
    }

    @Test
    void anExperimentAtAnotherFittedRateIsNeitherComparedNorAdded() throws IOException {
        var baseline = Baseline.read(Files.writeString(
                        folder.resolve("fitted.json"),
                        recorded(before.fitted(50)).json()))
                .orElseThrow();
        var later = recorded(now.fitted(25));
        assertThat(byDefault(baseline).compare(now.histories(), GateScope.ALL).unproven())
                .singleElement()
                .asString()
                .contains("25%", "the baseline at 50%");
        assertThatThrownBy(() -> baseline.and(later)).hasMessageContaining("at 50% in the baseline");
    }

    @Test
    void everyPartOfAResumedOrMergedRunNeedsALikeHost() {
        var baseline = recorded(before.on(2, 2, 60));
        now.on(2, 2, 60).recovered(3_000).on(2, 2, 90);
        assertThatThrownBy(() -> gateSlowerRun(baseline)).hasMessageContaining("benchmark 90 ms");
        assertThatThrownBy(() -> recorded(now)).hasMessageContaining("unlike hosts");
    }

    @Test
    void addedRunsNeitherChangeNorSupplyTheHost() {
        var known = recorded(before.on(2, 2, 60));
        var unknown = recorded(new JudgedTrials("run-0", "A.a"));
        var both = known.and(recorded(now.on(2, 2, 70)));
        assertThat(both.host()).isEqualTo(known.host());
        assertThatThrownBy(() -> both.and(recorded(new JudgedTrials("run-3", "A.a").on(2, 2, 80))))
                .hasMessageContaining("benchmark 80 ms");
        assertThatThrownBy(() -> known.and(unknown)).hasMessageContaining("run-0 does not record its host");
        assertThat(unknown.and(known).host()).isEmpty();
    }

    @Test
    void aBaselineWithoutAFaultRevisionOpensButIsNotComparedWithCorrectedFaults() throws IOException {
        before.on(2, 2, 60).faultRevision(2);
        now.on(2, 2, 60).faultRevision(2);
        var json = recorded(before).json().replaceAll(",\\s*\"fault_revision\" : 2", "");
        var old = Baseline.read(Files.writeString(folder.resolve("old.json"), json))
                .orElseThrow();

        assertThat(gateSlowerRun(recorded(before)).exitCode()).isOne();
        assertRefused(byDefault(old), "fault revision '1', but this run has '2'");
        assertThatThrownBy(() -> old.and(recorded(now))).hasMessageContaining("fault revision");
    }

    @Test
    void anotherRateIsNotCompared() {
        now.rate(50);
        assertRefused(byDefault(recorded(before)), "rate '100%', but this run has '50%'");
    }

    @Test
    void aLostCapabilityFailsTheGateAndANewOneDoesNot() {
        var baseline = recorded(before.on(2, 2, 60).release("1", "storing memories"));
        var poorer = recorded(now.on(2, 2, 60).release("2"));

        for (var policy : List.of(byDefault(baseline), byDefault(poorer).against("1", before.histories()))) {
            assertThat(policy.compare(now.histories(), GateScope.ALL).worse())
                    .singleElement()
                    .asString()
                    .endsWith(": storing memories");
            assertThat(policy.fails(new Series(now.histories()))).isTrue();
        }
        assertThat(byDefault(poorer).compare(before.histories(), GateScope.ALL).exitCode())
                .isZero();
    }

    @Test
    void aClassThatOnlyTheReleaseNeedsLeavesTheGateUnproven() {
        var baseline = recorded(before.on(2, 2, 60).assuming("gp3"));
        recorded(now.on(2, 2, 60).assuming("gp3", "pg3"));

        for (var policy : List.of(byDefault(baseline), byDefault(baseline).against("1", before.histories()))) {
            assertThat(policy.compare(now.histories(), GateScope.ALL).unproven())
                    .singleElement()
                    .asString()
                    .contains("'pg3'", "productionHas");
        }
    }
}
