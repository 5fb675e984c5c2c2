package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Summary;
import aeterna.chaos.verdict.trial.Series;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Files that the release 92a772fd wrote. Its history has a check that failed in an attempt that was repeated, and an outage until the
 * removal that an expectation accepted. A new run would pass with neither.
 */
class StoredSamplesTest {
    private static final Path SAMPLES = Path.of("src/test/released/92a772fd");

    private final List<History> histories =
            HistoryFile.salvage(SAMPLES.resolve("history.jsonl")).histories();

    @Test
    void theRecordedVerdictsAndTheExitCodeStay() {
        assertThat(Promises.checkPassesAtEnd("books").judge(histories.get(0)).verdict())
                .isEqualTo(Verdict.BROKEN);
        assertThat(histories.get(2).judged().reason()).isEqualTo(Reason.ENDED_BY_HEALING);

        assertThat(histories)
                .extracting(history -> history.judged().verdict())
                .containsExactly(Verdict.VOID, Verdict.HELD, Verdict.BROKEN);
        assertThat(Series.of(histories)).extracting(Series::verdict).containsExactly(Verdict.HELD, Verdict.BROKEN);
        assertThat(Tally.of(histories).exitCode()).isZero();
    }

    @Test
    void theSummaryKeepsItsFieldsAndValues() {
        var json = JsonMapper.shared();
        assertKept(
                "",
                json.readTree(SAMPLES.resolve("summary.json")),
                json.readTree(Summary.of(histories).json()));
    }

    static void assertKept(String path, JsonNode released, JsonNode now) {
        if (path.endsWith("/stages")) {
            // The stages are not recorded. Each version derives them from the history.
            assertThat(now.isArray()).isTrue();
        } else if (released.isObject()) {
            released.forEachEntry((name, value) -> assertKept(path + "/" + name, value, now.path(name)));
        } else if (released.isArray()) {
            for (var i = 0; i < released.size(); i++) {
                assertKept(path + "/" + i, released.get(i), now.path(i));
            }
        } else {
            assertThat(now.toString()).as(path).isEqualTo(released.toString());
        }
    }

    @Test
    void theBaselineAndTheExpectationsOpen() {
        assertThat(Baseline.read(SAMPLES.resolve("baseline.json")).orElseThrow().scenarios())
                .hasSize(7);
        assertThat(Expectations.read(SAMPLES.resolve("expected.yaml"))
                        .of("DiskFullScenario.any", "recommended", "k3s-offline")
                        .ceiling(Promises.servedAfterHealingWithin(Duration.ofSeconds(30))))
                .contains(Duration.ofMinutes(2));
    }
}
