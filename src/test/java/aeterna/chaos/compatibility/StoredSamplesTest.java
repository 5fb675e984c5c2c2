package aeterna.chaos.compatibility;

import static aeterna.chaos.model.Verdict.BROKEN;
import static aeterna.chaos.model.Verdict.HELD;
import static aeterna.chaos.model.Verdict.VOID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import aeterna.chaos.check.Promises;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.format.JsonLines;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.Summary;
import aeterna.chaos.verdict.trial.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Files that earlier versions wrote, each in a directory with the name of its commit. */
class StoredSamplesTest {
    private static final Path SAMPLES = Path.of("src/test/stored");
    private static final JsonMapper JSON = JsonMapper.shared();

    static Stream<Arguments> runs() {
        return Stream.of(
                // A check failed in an attempt that was repeated, and an expectation accepted an outage until the
                // removal.
                // A new run would pass with neither.
                arguments("92a772fd", 4, List.of(VOID, HELD, BROKEN), 0),
                arguments("7d043323", 5, List.of(HELD, BROKEN), 1),
                arguments("9f2acc17", 6, List.of(BROKEN), 1),
                arguments("05aee698", 7, List.of(HELD), 0),
                arguments("c7bf2eaa", 8, List.of(HELD), 0),
                arguments("481aebf2", 9, List.of(BROKEN), 1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("runs")
    void aRunKeepsItsVerdictsAndItsSummary(String commit, int format, List<Verdict> verdicts, int exitCode) {
        var histories = histories(commit);

        assertThat(histories).extracting(history -> history.began().format()).containsOnly(format);
        assertThat(histories).extracting(history -> history.judged().verdict()).isEqualTo(verdicts);
        assertThat(histories).extracting(History::fittedPercent).containsOnly(100);
        assertThat(Tally.of(histories).exitCode()).isEqualTo(exitCode);
        // The earlier samples come from simulations, which had no run directory.
        var summary =
                format < 8 ? Summary.of(histories) : Summary.of(Report.read(new RunDirectory(SAMPLES.resolve(commit))));
        assertKept("", JSON.readTree(SAMPLES.resolve(commit).resolve("summary.json")), JSON.readTree(summary.json()));
    }

    @ParameterizedTest
    @CsvSource({"92a772fd, 7", "7d043323, 8", "9f2acc17, 8", "05aee698, 1", "c7bf2eaa, 1"})
    void aBaselineOpensWithTheFullRates(String commit, int experiments) {
        var baseline =
                Baseline.read(SAMPLES.resolve(commit).resolve("baseline.json")).orElseThrow();

        assertThat(baseline.scenarios().values())
                .hasSize(experiments)
                .extracting(Baseline.ScenarioBaseline::fittedPercent)
                .containsOnly(100);
    }

    @Test
    void aMissThatWasRepeatedStillDoesNotCount() {
        var histories = histories("92a772fd");

        assertThat(Promises.checkPassesAtEnd("books").judge(histories.get(0)).verdict())
                .isEqualTo(BROKEN);
        assertThat(histories.get(2).judged().reason()).isEqualTo(Reason.ENDED_BY_HEALING);
        assertThat(Series.of(histories)).extracting(Series::verdict).containsExactly(HELD, BROKEN);
    }

    @Test
    void theFieldsThatAHistoryLacksAreDerived() {
        var history = histories("9f2acc17").get(0);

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
    void expectationsOpen() {
        assertThat(Expectations.read(SAMPLES.resolve("92a772fd/expected.yaml"))
                        .of("DiskFullScenario.any", "recommended", "k3s-offline")
                        .ceiling(Promises.servedAfterHealingWithin(Duration.ofSeconds(30))))
                .contains(Duration.ofMinutes(2));
    }

    /** The sample has every type of entry that the history of its commit lacks, with placeholder values. */
    @Test
    void everyHistoryEntryKeepsItsKeys(@TempDir Path directory) throws IOException {
        assertRoundTrip(SAMPLES.resolve("7d043323/entries.jsonl"), Entry.class, directory);
    }

    @Test
    void everyRollbackStepKeepsItsKeys(@TempDir Path directory) throws IOException {
        var journal = SAMPLES.resolve("7d043323/journal.jsonl");

        assertRoundTrip(journal, Journal.JournalLine.class, directory);
        assertThat(new Journal(journal, new FakeTime()).open())
                .singleElement()
                .satisfies(open -> assertThat(open.undo()).hasSize(14).contains(new Undo.RestoreObjects("tag")));
    }

    private static List<History> histories(String commit) {
        return HistoryFile.read(SAMPLES.resolve(commit).resolve("history.jsonl"));
    }

    /** A renamed record component would be written under another key. */
    private static <T> void assertRoundTrip(Path sample, Class<T> type, Path directory) throws IOException {
        var file = directory.resolve("copy.jsonl");
        try (var copy = JsonLines.append(file, type)) {
            for (var line : JsonLines.read(sample, type)) {
                copy.write(line);
            }
        }
        var stored = Files.readAllLines(sample);
        var rewritten = Files.readAllLines(file);
        assertThat(rewritten).isNotEmpty().hasSameSizeAs(stored);
        for (var i = 0; i < stored.size(); i++) {
            assertKept(sample + ":" + (i + 1), JSON.readTree(stored.get(i)), JSON.readTree(rewritten.get(i)));
        }
    }

    private static void assertKept(String path, JsonNode stored, JsonNode now) {
        if (Stream.of("/stages", "/headline", "/remarks").anyMatch(path::endsWith)) {
            // These are not recorded. Each version derives them from the history.
            assertThat(now.getNodeType()).as(path).isEqualTo(stored.getNodeType());
        } else if (stored.isObject()) {
            stored.forEachEntry((name, value) -> assertKept(path + "/" + name, value, now.path(name)));
        } else if (stored.isArray()) {
            for (var i = 0; i < stored.size(); i++) {
                assertKept(path + "/" + i, stored.get(i), now.path(i));
            }
        } else {
            assertThat(now.toString()).as(path).isEqualTo(stored.toString());
        }
    }
}
