package aeterna.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class BaselineTest {
    @TempDir
    private Path folder;

    private static Baseline night(String run, long... millis) {
        return Baseline.of(new JudgedTrials(run, "A.a").recovered(millis).histories());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("baseline.json"), text);
    }

    @Test
    void nightsThatDisagreeAddUpToARate() {
        var nights = night("run-1", 3_000, 4_000).and(night("run-2", 31_000));
        var scenario = nights.scenarios().get("A.a");
        assertThat(nights.names()).isEqualTo("runs run-1, run-2");
        assertThat(scenario.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(scenario.trials()).isEqualTo(new KeptRate(2, 3));
        assertThat(scenario.promises().get("recoveryTime").measuredMs()).containsExactly(3_000L, 4_000L, 31_000L);
        assertThat(scenario.promises().get("noDataLoss").trials()).isEqualTo(new KeptRate(3, 3));
    }

    @Test
    void aRunIsNotAddedTwiceNorUnderOtherConditions() {
        var baseline = night("run-1", 3_000);
        assertThatThrownBy(() -> baseline.and(baseline))
                .isInstanceOf(Problem.class)
                .hasMessage("run run-1 is already in the baseline, so its trials would count twice");
        var other = new JudgedTrials("run-2", "A.a").under("real", "tuned").recovered(3_000);
        assertThatThrownBy(() -> baseline.and(Baseline.of(other.histories()))).hasMessageContaining("flavours");
        assertThatThrownBy(() -> Baseline.of(
                        other.under("real", "stock").recovered(3_000).histories()))
                .hasMessageContaining("node timers");
    }

    @Test
    void aRunThatProvedNothingIsNoBaselineButAnExcusedMissIsKept() {
        var trials = new JudgedTrials("run-1", "A.a");
        var nothing =
                trials.trial(trials.recovery(Verdict.VOID, Optional.empty())).histories();
        assertThatThrownBy(() -> Baseline.of(nothing))
                .isInstanceOf(Problem.class)
                .hasMessage("run run-1 cannot be used as a baseline: A.a was VOID: as it was");
        assertThat(Baseline.proven(nothing).scenarios()).isEmpty();

        trials.recovered(3_000).trial(trials.recovery(Verdict.VOID, Optional.of(Duration.ofSeconds(40))));
        assertThat(Baseline.of(trials.histories())
                        .scenarios()
                        .get("A.a")
                        .promises()
                        .get("recoveryTime"))
                .isEqualTo(
                        new PromiseRecord("served again within 30 s", new KeptRate(1, 2), List.of(3_000L, 40_000L), 0));
    }

    @Test
    void isReadBackAsItWasWritten() throws IOException {
        assertThat(Baseline.read(folder.resolve("none.json"))).isEmpty();
        var baseline = night("run-1", 3_000, 31_000);
        assertThat(baseline.json()).contains("\"format\" : 3", "\"node_timers\" : \"tuned\"");
        assertThat(Baseline.read(file(baseline.json()))).contains(baseline);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "{\"run\": 7", "{\"format\": 3}"})
    void nothingElseIsABaseline(String text) throws IOException {
        var file = file(text);
        assertThatThrownBy(() -> Baseline.read(file))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("baseline.json is not a valid baseline: ");
    }

    @Test
    void aLaterFormatOrAnImpossibleRateIsRefused() throws IOException {
        var later = file("{\"format\": 4}");
        assertThatThrownBy(() -> Baseline.read(later))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("format 4");
        var impossible = file(night("run-1", 3_000).json().replace("\"kept\" : 1", "\"kept\" : 2"));
        assertThatThrownBy(() -> Baseline.read(impossible))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("2 of 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/test/stored/reports", "harness/core/src/test/resources/history-format-1"})
    void anOldBaselineKeepsEveryVerdictAndTimeUnderPromiseIds(String place) throws IOException {
        var path = Path.of(place, "baseline.json");
        var baseline = Baseline.read(path).orElseThrow();
        var stored = JsonMapper.shared().readTree(Files.readString(path)).get("scenarios");
        assertThat(baseline.scenarios()).isNotEmpty().hasSize(stored.size()).allSatisfy((name, scenario) -> {
            assertThat(scenario.verdict().name())
                    .isEqualTo(stored.get(name).get("verdict").asString());
            assertThat(JsonMapper.shared().writeValueAsString(scenario.measuredMs()))
                    .isEqualTo(stored.get(name).get("measured_ms").toString());
            assertThat(scenario.promises().keySet()).allMatch(id -> id.matches("[a-zA-Z]+(\\.\\S+)?"));
        });
        assertThat(Baseline.read(file(baseline.json()))).contains(baseline);
    }

    @Test
    void theBaselineThatWasShippedOpensButIsNotTheUsers() throws IOException {
        var shipped = Path.of("src/test/stored/9f2acc17/baseline.json");
        var baseline = Baseline.read(shipped).orElseThrow();
        assertThat(baseline.scenarios().values())
                .anyMatch(scenario -> scenario.promises().containsKey("recoveryTime"));
        assertThat(Baseline.readOwn(shipped)).isEmpty();
        assertThat(Baseline.read(file(baseline.json()))).contains(baseline);
    }

    @Test
    void anOldBrokenScenarioMissedThePromisesWhoseTimesAreOverTheirLimits() throws IOException {
        var old = Baseline.read(file("""
            {"runs": ["r"], "provider": "fake", "topology": "two-nodes", "profile": "recommended", "scenarios": {"A.a": {
              "verdict": "BROKEN",
              "measured_ms": {"served again within 30 s": [29000, 33000], "redundant again within 3 min": [40000, 50000]}}}}
            """)).orElseThrow();
        var scenario = old.scenarios().get("A.a");
        assertThat(scenario.trials()).isEqualTo(new KeptRate(1, 2));
        assertThat(scenario.promises().get("recoveryTime").trials()).isEqualTo(new KeptRate(1, 2));
        assertThat(scenario.promises().get("redundancyTime").trials()).isEqualTo(new KeptRate(2, 2));

        var added = old.and(night("run-2", 3_000));
        assertThat(added.nodeTimers()).isEqualTo("tuned");
        assertThat(added.scenarios().get("A.a").promises().get("recoveryTime").measuredMs())
                .hasSize(3);
    }
}
