package aeterna.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.expect.Tally;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.output.ConsoleResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryLocationTest {
    private final List<History> samples = HistoryFile.read(Path.of("src/test/stored/92a772fd/history.jsonl"));

    @TempDir
    Path folder;

    private List<History> store(Path path) {
        var finished = new ArrayList<History>();
        try (var file = HistoryFile.open(path, List::of)) {
            for (var history : samples) {
                var recording = file.begin(history.began());
                history.entries().stream().skip(1).forEach(recording::record);
                recording.close();
                finished.add(recording.history());
            }
        }
        return finished;
    }

    @Test
    void finishedHistoriesAreReadAgainAfterTheRunWasResumed() {
        var path = folder.resolve("history.jsonl");
        var first = store(path);

        assertThat(store(path)).isEqualTo(samples);
        assertThat(first).isEqualTo(samples);
    }

    @Test
    void verdictsNeedOnlyTheOutlineAndOperationsNeedTheFile() throws Exception {
        var path = folder.resolve("history.jsonl");
        var histories = store(path);
        Files.writeString(path, "");

        assertThat(Tally.of(histories)).isEqualTo(Tally.of(samples));
        assertThat(Baseline.of(histories)).isEqualTo(Baseline.of(samples));
        var lines = new ArrayList<String>();
        new ConsoleResults(TextLayout.UNWRAPPED, false, lines::add).finish(Printed.report(histories));
        assertThat(lines).anyMatch(line -> line.contains("BROKEN"));
        assertThatThrownBy(() -> histories.get(0).first(Op.class))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("changed");
    }
}
