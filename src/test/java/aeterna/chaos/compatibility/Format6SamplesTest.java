package aeterna.chaos.compatibility;

import static aeterna.chaos.compatibility.StoredSamplesTest.assertKept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.report.Summary;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Files that the release 9f2acc17 wrote. The history has one experiment on a simulated store that loses writes. */
class Format6SamplesTest {
    private static final Path SAMPLES = Path.of("src/test/released/9f2acc17");

    private final List<History> histories = HistoryFile.read(SAMPLES.resolve("history.jsonl"));

    @Test
    void theSummaryStays() {
        var json = JsonMapper.shared();
        assertKept(
                "",
                json.readTree(SAMPLES.resolve("summary.json")),
                json.readTree(Summary.of(histories).json()));
    }

    @Test
    void theFieldsThatItLacksAreDerived() {
        var history = histories.get(0);
        assertThat(history.clients())
                .extracting(client -> client.origin().endpoint())
                .containsOnly("db");
        assertThat(history.clientLabel("db write new")).isEqualTo("client db (writes, new connections)");
        assertThat(history.all(Op.class))
                .isNotEmpty()
                .allMatch(op -> op.disconnect().isEmpty());
        assertThat(history.all(Finding.class))
                .extracting(Finding::label, Finding::safety)
                .contains(tuple("recovery time at most 30 s", false), tuple("no acknowledged write lost", true));
    }

    @Test
    void theBaselineOpens() {
        assertThat(Baseline.read(SAMPLES.resolve("baseline.json")).orElseThrow().scenarios())
                .isNotEmpty();
    }
}
