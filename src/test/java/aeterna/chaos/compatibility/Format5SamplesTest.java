package aeterna.chaos.compatibility;

import static aeterna.chaos.compatibility.StoredSamplesTest.assertKept;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.expect.Tally;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.format.JsonLines;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Files that the release 7d043323 wrote. The history has two experiments on a simulated service. {@code entries.jsonl} has every other
 * type of history entry, and the journal has each rollback step, both with placeholder values.
 */
class Format5SamplesTest {
    private static final Path SAMPLES = Path.of("src/test/released/7d043323");
    private static final JsonMapper JSON = JsonMapper.shared();

    @TempDir
    private Path directory;

    @Test
    void theVerdictsAndTheSummaryStay() {
        var histories = HistoryFile.read(SAMPLES.resolve("history.jsonl"));

        assertThat(histories).extracting(history -> history.began().format()).containsOnly(5);
        assertThat(histories)
                .extracting(history -> history.judged().verdict())
                .containsExactly(Verdict.HELD, Verdict.BROKEN);
        assertThat(Tally.of(histories).exitCode()).isEqualTo(1);
        assertKept(
                "",
                JSON.readTree(SAMPLES.resolve("summary.json")),
                JSON.readTree(Summary.of(histories).json()));
    }

    @Test
    void everyHistoryEntryKeepsItsKeys() throws IOException {
        assertRoundTrip("entries.jsonl", Entry.class);
    }

    @Test
    void everyRollbackStepKeepsItsKeys() throws IOException {
        assertRoundTrip("journal.jsonl", Journal.JournalLine.class);

        assertThat(new Journal(SAMPLES.resolve("journal.jsonl"), new FakeTime()).open())
                .singleElement()
                .satisfies(open -> assertThat(open.undo()).hasSize(14).contains(new Undo.RestoreObjects("tag")));
    }

    @Test
    void theBaselineOpens() {
        assertThat(Baseline.read(SAMPLES.resolve("baseline.json")).orElseThrow().scenarios())
                .hasSize(8);
    }

    /** A renamed record component would be written under another key. */
    private <T> void assertRoundTrip(String name, Class<T> type) throws IOException {
        try (var copy = JsonLines.append(directory.resolve(name), type)) {
            for (var line : JsonLines.read(SAMPLES.resolve(name), type)) {
                copy.write(line);
            }
        }
        var released = Files.readAllLines(SAMPLES.resolve(name));
        var rewritten = Files.readAllLines(directory.resolve(name));

        assertThat(rewritten).isNotEmpty().hasSameSizeAs(released);
        for (var i = 0; i < released.size(); i++) {
            assertKept(name + ":" + (i + 1), JSON.readTree(released.get(i)), JSON.readTree(rewritten.get(i)));
        }
    }
}
