package aeterna.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.format.migration.FirstFormat;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Summary;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A run's history of the first format, as the version of that time wrote it, with the summary and the baseline that it made of
 * it: a node that hangs twice (with everything well, and with most promises broken), a restore, and a dry run.
 */
class FirstFormatTest {
    private static final Map<String, Promise> PROMISES = Stream.of(
                    Promises.servedAgainWithin(Duration.ofSeconds(30)),
                    Promises.redundantAgainWithin(Duration.ofMinutes(1)),
                    Promises.leaderElectedWithin("qdrant", Duration.ofSeconds(5)),
                    Promises.policyEnforced(),
                    Promises.alertFiresWithin("NodeGone", Duration.ofSeconds(10)),
                    Promises.onlyTheseAlerts("NodeGone"),
                    Promises.alertsResolveWithin(Duration.ofSeconds(10)),
                    Promises.noAcknowledgedWriteLost(),
                    Promises.restoredExactly())
            .collect(Collectors.toMap(Promise::toString, Function.identity()));

    private static Path file(String name) {
        try {
            return Path.of(FirstFormatTest.class
                    .getResource("/history-format-1/" + name)
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalArgumentException(impossible);
        }
    }

    private static List<History> histories() {
        return HistoryFile.read(file("history.jsonl"));
    }

    @Test
    void itsSentencesAreReadAsFacts() {
        assertThat(histories()).hasSize(4).allSatisfy(history -> {
            assertThat(history.began().format()).isEqualTo(2);
            assertThat(history.all(Entry.Observed.class)).isEmpty();
        });
        assertThat(histories().get(3).first(Entry.Previewed.class).orElseThrow().hit())
                .hasToString("BlastRadius[pods=[], nodes=[node-3, node-4], zones=[zone-b]]");
        assertThat(HistoryFile.salvage(file("history.jsonl")).histories()).isEqualTo(histories());
    }

    @Test
    void judgedAgainEveryPromiseMeasuresWhatItDid() {
        var judged = histories().subList(0, 3).stream()
                .flatMap(history -> history.all(Finding.class).map(finding -> {
                    var again = PROMISES.get(finding.promise()).judge(history);
                    // These runs ended before a whole window had shown the recovery, which is no proof today.
                    var tooShort = finding.id().startsWith("recovery");
                    assertThat(again.verdict())
                            .as(finding.promise())
                            .isEqualTo(tooShort ? Verdict.VOID : finding.verdict());
                    assertThat(again.measured()).as(finding.promise()).isEqualTo(finding.measured());
                    assertThat(again.error()).as(finding.promise()).isEqualTo(finding.error());
                    return again.promise();
                }))
                .collect(Collectors.toSet());
        assertThat(judged).isEqualTo(PROMISES.keySet());
    }

    @Test
    void isReportedAsItWasAndCanBeGated() throws IOException {
        var json = JsonMapper.shared();
        assertKeeps(
                json.readTree(Summary.of(histories()).json()), json.readTree(Files.readString(file("summary.json"))));
        var baseline = Baseline.read(file("baseline.json")).orElseThrow();
        var remade = Baseline.proven(histories()).scenarios();
        assertThat(remade).containsOnlyKeys(baseline.scenarios().keySet());
        baseline.scenarios().forEach((name, migrated) -> {
            assertThat(migrated.verdict()).isEqualTo(remade.get(name).verdict());
            assertThat(migrated.trials()).isEqualTo(remade.get(name).trials());
            assertThat(migrated.measuredMs()).isEqualTo(remade.get(name).measuredMs());
            assertThat(remade.get(name).promises()).containsAllEntriesOf(migrated.promises());
        });
        assertThat(new GatePolicy(baseline).compare(histories(), GateScope.ALL).worse())
                .as("the baseline does not excuse an unexpected BROKEN")
                .singleElement()
                .asString()
                .startsWith("NodeHangsScenario.mostPromisesAreBroken: BROKEN");
        assertThat(Tally.of(histories()).exitCode()).isOne();
    }

    /** Objects may have gained keys; everything that was there is unchanged. */
    private static void assertKeeps(JsonNode now, JsonNode then) {
        if (then.isObject()) {
            then.properties().forEach(key -> assertKeeps(now.path(key.getKey()), key.getValue()));
        } else if (then.isArray()) {
            assertThat(now.size()).isEqualTo(then.size());
            for (var i = 0; i < then.size(); i++) {
                assertKeeps(now.get(i), then.get(i));
            }
        } else {
            assertThat(now).isEqualTo(then);
        }
    }

    @Test
    void writtenAgainItIsOfFormatTwo(@TempDir Path folder) throws IOException {
        var file = folder.resolve("history.jsonl");
        try (var written = HistoryFile.open(file)) {
            for (var history : histories()) {
                var recording = written.begin(history.began());
                history.entries().stream().skip(1).forEach(recording::record);
            }
        }
        assertThat(Files.readString(file)).contains("\"format\":2").doesNotContain("\"Observed\"");
        assertThat(HistoryFile.read(file)).isEqualTo(histories());
    }

    @Test
    void aSentenceThatIsNoFactStaysAsItIs() {
        var seen = Stream.of("alert", "role", "policy", "restore point", "event")
                .<Entry>map(source -> new Entry.Observed(1, source, "postgres-1", "says something else"))
                .toList();
        assertThat(FirstFormat.translated(seen)).isEqualTo(seen);
    }
}
