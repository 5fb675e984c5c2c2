package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.format.Html;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.output.ElleExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The drawing of a violation, and the export for elle-cli. */
class ConsistencyReportTest {
    @TempDir
    Path folder;

    private static KeyOp op(int process, KeyFunction function, long value, long sent, KeyOutcome outcome) {
        return new KeyOp(
                "db",
                KeyOp.KeyWorkload.REGISTER,
                process,
                "../<k>",
                function,
                0,
                value,
                sent,
                sent + 5,
                outcome,
                "<db>");
    }

    private static History violation() {
        var entries = new ArrayList<Entry>(List.of(
                Histories.began(),
                op(0, KeyFunction.CAS, 1, 10, KeyOutcome.UNKNOWN),
                op(0, KeyFunction.READ, 1, 20, KeyOutcome.OK),
                op(1, KeyFunction.CAS, 2, 22, KeyOutcome.MISMATCH),
                op(1, KeyFunction.READ, KeyOp.ABSENT, 30, KeyOutcome.OK)));
        entries.add(Promises.linearizable("db").judge(new History(entries)));
        return new History(entries);
    }

    @Test
    void aStoredProofIsDrawnAndNamesStayText() {
        var file = folder.resolve("history.jsonl");
        try (var histories = HistoryFile.open(file)) {
            violation().entries().stream().skip(1).forEach(histories.begin(Histories.began())::record);
        }
        var page = new Html();

        new ProofFigure(page).write(HistoryFile.read(file).get(0));

        assertThat(page.toString().split("<rect ", -1)).hasSize(4);
        assertThat(page.toString())
                .contains("read absent", "process 1 on &lt;db&gt;")
                .doesNotContain("<db>", "<k>");
    }

    @Test
    void theExportPairsEventsAndRetiresAProcessAfterAnUnknownOutcome() throws IOException {
        assertThat(ElleExport.write(List.of(violation()), folder)).isEqualTo(1);

        try (var files = Files.list(folder)) {
            var events = JsonMapper.shared().readTree(files.findFirst().orElseThrow());
            assertThat(events.valueStream()
                            .map(event -> event.get("index") + " " + event.get("process") + " "
                                    + event.get("type").asString() + " "
                                    + event.get("f").asString() + " " + event.get("value")))
                    .containsExactly(
                            "0 2 invoke write 0",
                            "1 2 ok write 0",
                            "2 0 invoke cas [0,1]",
                            "3 0 info cas [0,1]",
                            "4 3 invoke read null",
                            "5 1 invoke cas [0,2]",
                            "6 3 ok read 1",
                            "7 1 fail cas [0,2]",
                            "8 1 invoke read null",
                            "9 1 ok read 0");
        }
        assertThatThrownBy(() -> ElleExport.write(List.of(violation()), folder))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("not empty");
        assertThatThrownBy(() -> ElleExport.write(List.of(), folder))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("no reads");
    }
}
