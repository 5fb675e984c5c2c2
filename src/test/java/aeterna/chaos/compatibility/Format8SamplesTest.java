package aeterna.chaos.compatibility;

import static aeterna.chaos.compatibility.StoredSamplesTest.assertKept;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.Summary;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Files that the release c7bf2eaa wrote for one experiment of the website example. */
class Format8SamplesTest {
    private static final Path SAMPLES = Path.of("src/test/released/c7bf2eaa");

    private final List<History> histories = HistoryFile.read(SAMPLES.resolve("history.jsonl"));

    @Test
    void theSummaryStays() {
        var json = JsonMapper.shared();
        assertKept(
                "",
                json.readTree(SAMPLES.resolve("summary.json")),
                json.readTree(Summary.of(Report.read(new RunDirectory(SAMPLES))).json()));
    }

    @Test
    void itsRunAndBaselineHadTheFullRates() {
        assertThat(histories.get(0).began().format()).isEqualTo(8);
        assertThat(histories.get(0).fittedPercent()).isEqualTo(100);
        assertThat(Baseline.read(SAMPLES.resolve("baseline.json"))
                        .orElseThrow()
                        .scenarios()
                        .values())
                .extracting(Baseline.ScenarioBaseline::fittedPercent)
                .containsExactly(100);
    }
}
