package aeterna.chaos.compatibility;

import static aeterna.chaos.compatibility.StoredSamplesTest.assertKept;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.Summary;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Files that the release 481aebf2 wrote for one experiment of the outage example. */
class Format9SamplesTest {
    private static final Path SAMPLES = Path.of("src/test/released/481aebf2");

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
    void itsVerdictStays() {
        assertThat(histories.get(0).began().format()).isEqualTo(9);
        assertThat(histories.get(0).judged().verdict()).isEqualTo(Verdict.BROKEN);
    }
}
