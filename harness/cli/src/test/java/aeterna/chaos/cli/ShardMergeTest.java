package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.model.results.ShardPlan;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.report.shard.ShardSet;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** {@code report --merge} and the gate on stored shards. Of three shards, the first has A.a, the second B.b, and the third nothing. */
class ShardMergeTest {
    private static final List<String> SELECTION = List.of("A.a", "B.b");

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private static JudgedTrials steady(JudgedTrials trials) {
        return trials.recovered(3_000, 3_050, 2_950, 3_000, 3_000);
    }

    private static ShardPlan plan(Shard shard, List<String> selection) {
        return shard.split(selection.stream().collect(Collectors.toMap(name -> name, name -> Duration.ofMinutes(1))));
    }

    private static void store(RunDirectory run, List<History> histories) {
        try (var file = HistoryFile.open(run.history())) {
            for (var history : histories) {
                try (var recording = file.begin(history.began())) {
                    history.entries().stream().skip(1).forEach(recording::record);
                }
            }
        }
    }

    private RunDirectory shard(int index) {
        return new RunDirectory(
                folder.resolve("shards").resolve("artifact-" + index).resolve("run"));
    }

    private RunDirectory store(ShardPlan plan, UnaryOperator<JudgedTrials> trials) throws IOException {
        var run = shard(plan.shard().index());
        var name = "night-shard-" + plan.shard().index() + "-of-" + plan.shard().count();
        var histories = plan.experiments().stream()
                .flatMap(one -> trials.apply(new JudgedTrials(name, one)).histories().stream())
                .toList();
        Files.deleteIfExists(run.history());
        store(run, histories);
        new ShardFile(plan, false, false, true, histories.size()).write(run);
        return run;
    }

    private RunDirectory store(int index, UnaryOperator<JudgedTrials> trials) throws IOException {
        return store(plan(new Shard(index, 3), SELECTION), trials);
    }

    private CliContext context() {
        var usual = CliContext.ofProcess();
        return new CliContext(
                usual.home(),
                usual.environment(),
                new Console(stream, stream, false, 100),
                usual.clock(),
                new FakePrograms());
    }

    private int chaos(String... arguments) {
        said.reset();
        return new Main(context().console(), Main.commands(context())).run(arguments);
    }

    private String reports() {
        return "--reports=" + folder.resolve("reports");
    }

    private String baseline() {
        return "--baseline=" + folder.resolve("baseline.json");
    }

    private int merge(String... options) {
        return chaos(Stream.concat(
                        Stream.of(
                                "report",
                                reports(),
                                "--merge",
                                folder.resolve("shards").toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private RunDirectory merged() {
        return new Reports(folder.resolve("reports")).latest();
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private void recordBaseline(String... experiments) throws IOException {
        var histories = Stream.of(experiments)
                .flatMap(name -> steady(new JudgedTrials("before", name)).histories().stream())
                .toList();
        Files.writeString(
                folder.resolve("baseline.json"), Baseline.of(histories).json());
    }

    private RunCommand run(String... arguments) {
        var command = new RunCommand(context());
        new CommandLine(command).parseArgs(arguments);
        return command;
    }

    @BeforeEach
    void storeAllShards() throws IOException {
        for (var index = 1; index <= 3; index++) {
            store(index, ShardMergeTest::steady);
        }
        recordBaseline("A.a", "B.b");
    }

    @Test
    void everySummaryShowsTheGateAndKeepsItsBaseline() throws IOException {
        assertThat(merge(baseline())).isZero();
        assertThat(said())
                .containsSubsequence("Gate passed; 2 of 2 times compared", "\n2 HELD", "No data was checked.");
        store(2, trials -> trials.recovered(20_000, 20_000, 20_000, 20_000, 20_000));

        assertThat(merge(baseline())).as(this::said).isEqualTo(1);
        var printed = said();
        var markdown = Files.readString(merged().markdown());
        Files.delete(folder.resolve("baseline.json"));
        assertThat(chaos("report", reports())).isZero();

        assertThat(merged().markdown()).hasContent(markdown);
        assertThat(markdown).contains("Failed: B.b");
        assertThat(List.of(printed, said()))
                .allSatisfy(text -> assertThat(text).contains("Gate FAILED", "3 s became 20 s"));
        assertThat(List.of(markdown, Files.readString(merged().page()), Files.readString(merged().summary())))
                .allSatisfy(text -> assertThat(text)
                        .contains("Gate failed; 1 HELD, 1 HELD but regressed", "+17 s (3 s to 20 s)")
                        .doesNotContain("As expected"));
    }

    @Test
    void theShardsBecomeOneRunWithTheirEvidence() throws IOException {
        var setting = HistoryFile.read(shard(2).history()).get(0).began().setting();
        Files.writeString(Files.createDirectories(shard(2).evidence(setting)).resolve("pods.txt"), "web");
        new Reports(shard(2).path().getParent()).markLatest(shard(2));

        assertThat(merge(baseline())).as(this::said).isZero();

        assertThat(said()).contains("Gate passed; 2 of 2 times compared");
        var summary = JsonMapper.shared().readTree(Files.readString(merged().summary()));
        assertThat(summary.get("run").asString()).isEqualTo("night-merged").isEqualTo(merged().name());
        assertThat(summary.get("scenarios")
                        .valueStream()
                        .map(one -> one.get("name").asString()))
                .containsExactly("A.a", "B.b");
        assertThat(summary.get("shards")).hasToString("{\"count\":3,\"incomplete\":[]}");
        assertThat(merged().evidence(setting).resolve("pods.txt")).hasContent("web");
        assertThat(merged().junit()).content().contains("tests=\"3\"", "errors=\"0\"", "classname=\"gate\"");
        var page = Files.readString(merged().page());
        assertThat(chaos("report", reports())).isZero();
        assertThat(merged().page()).hasContent(page);
    }

    @Test
    void aMissingShardIsNamedEverywhereUntilItIsMergedToo() throws IOException {
        Files.delete(shard(2).shard());
        var line = "shard 2/3 is missing, with B.b";

        assertThat(merge()).isEqualTo(3);

        assertThat(said()).contains("INCOMPLETE: " + line);
        assertThat(merged().summary()).content().contains(line);
        assertThat(merged().junit()).content().contains(line, "errors=\"1\"");
        assertThat(merged().page()).content().contains(line, "Incomplete: 1 HELD");
        try (var results = Files.list(merged().allure())) {
            assertThat(results.filter(file -> file.toString().endsWith("-result.json")))
                    .anySatisfy(file -> assertThat(file).content().contains(line, "broken"));
        }
        assertThat(chaos("report", reports())).isEqualTo(3);
        assertThat(chaos("gate", reports(), baseline(), "--require=A.a")).isEqualTo(3);
        assertThat(said()).contains("UNPROVEN      " + line);
        assertThat(chaos("baseline", reports(), baseline())).isEqualTo(2);

        store(2, ShardMergeTest::steady);
        assertThat(merge()).isZero();
        assertThat(HistoryFile.read(merged().history())).hasSize(10);
    }

    @Test
    void anEmptyShardMustBeThereToo() throws IOException {
        Files.delete(shard(3).shard());
        assertThat(merge()).isEqualTo(3);
        assertThat(said()).contains("INCOMPLETE: shard 3/3 is missing\n");
    }

    @Test
    void withoutAnyHistoryNothingIsProven() {
        assertThat(chaos(
                        "report", reports(), "--merge", folder.resolve("absent").toString()))
                .isEqualTo(3);
        assertThat(said()).contains("there is no shard in " + folder.resolve("absent"));
        assertThat(chaos("report", reports(), "--merge", shard(3).path().toString()))
                .isEqualTo(3);
        assertThat(said()).contains("shard 1/3 is missing", "shard 2/3 is missing");
    }

    @Test
    void anAbortedShardIsIncompleteEvenIfAllItsTrialsHeld() {
        ShardFile.read(shard(1)).orElseThrow().unfinished().write(shard(1));
        assertThat(merge(baseline())).isEqualTo(3);
        assertThat(said()).contains("INCOMPLETE: shard 1/3 was aborted");
    }

    @Test
    void aShardThatLeftOutAnExperimentOrATrialIsIncomplete() throws IOException {
        store(2, none -> none);
        assertThat(merge()).isEqualTo(3);
        assertThat(said()).contains("INCOMPLETE: shard 2/3 did not finish B.b");
        var first = Histories.began("B.b", new Trial(1, 2, 1), Expectation.held());
        store(shard(2), List.of(new History(List.of(first, new Entry.Judged(9, Verdict.HELD, "kept")))));
        ShardFile.read(shard(2)).orElseThrow().finishedWith(1).write(shard(2));
        assertThat(chaos("report", reports(), "--merge", shard(2).path().toString()))
                .isEqualTo(3);
        assertThat(said()).contains("INCOMPLETE: shard 2/3 did not finish B.b");
    }

    @Test
    void aHistoryThatIsCutOffAtAnyLineIsIncomplete() throws IOException {
        var lines = Files.readAllLines(shard(1).history());
        for (var kept = 0; kept < lines.size(); kept++) {
            Files.write(shard(1).history(), lines.subList(0, kept));
            assertThat(ShardSet.read(List.of(folder.resolve("shards"))).incomplete())
                    .as("%d lines", kept)
                    .isNotEmpty();
        }
        Files.write(
                shard(1).history(),
                Stream.concat(Stream.of("junk"), lines.stream()).toList());
        assertThat(merge()).isEqualTo(3);
        assertThat(said()).contains("shard 1/3 has a damaged history");
    }

    @Test
    void aBrokenPromiseOutranksAMissingShard() throws IOException {
        store(1, trials -> trials.recovered(40_000));
        Files.delete(shard(2).shard());
        assertThat(merge()).isOne();
        assertThat(said()).contains("shard 2/3 is missing");
    }

    @Test
    void shardsThatDoNotBelongTogetherAreRefusedByName() throws IOException {
        assertThat(merge(shard(2).path().toString())).isEqualTo(2);
        assertThat(said()).contains("shard 2/3 is given twice");
        store(plan(new Shard(2, 4), SELECTION), ShardMergeTest::steady);
        assertRefused("the number of shards");
        store(plan(new Shard(2, 3), List.of("A.a", "C.c")), ShardMergeTest::steady);
        assertRefused("the selection: only one of them selects B.b, C.c");
        store(
                new ShardPlan(new Shard(2, 3), List.of(List.of("B.b"), List.of("A.a"), List.of())),
                ShardMergeTest::steady);
        assertRefused("how they split the selection");
        store(2, trials -> steady(trials.profile("as-documented")));
        assertRefused("the profile: 'recommended' and 'as-documented'");
        store(2, trials -> steady(trials.under("real", "tuned")));
        assertRefused("the flavour of postgres: 'offline' and 'real'");
        store(2, trials -> steady(trials.under("offline", "stock")));
        assertRefused("the node timers: 'tuned' and 'stock'");
        store(2, trials -> steady(trials.substitutes("node image")));
        assertRefused("the substitutes: only one of them has 'node image'");
    }

    @Test
    void shardsWithDifferentBuildsAreMergedOnlyIfTheTagNamesTheirSource() throws IOException {
        store(1, trials -> steady(trials.image("app:dev", "first")));
        store(2, trials -> steady(trials.image("app:dev", "second")));
        assertRefused("the build of the image app: first and second");

        store(1, trials -> steady(trials.image("app:0123456789ab", "first")));
        store(2, trials -> steady(trials.image("app:0123456789ab", "second")));
        assertThat(merge()).isZero();
        assertThat(said()).contains("several builds of app:0123456789ab: first, second");
        assertThat(merged().path().resolve("summary.json")).content().contains("\"first\"", "\"second\"");
        assertThat(merged().path().resolve("report.html")).content().contains("Image ids", "first, second");
    }

    private void assertRefused(String difference) {
        assertThat(merge()).isEqualTo(2);
        assertThat(said()).contains("shard 1/3 in " + shard(1).path(), shard(2).path() + " differ in " + difference);
        assertThat(folder.resolve("reports")).doesNotExist();
    }

    @Test
    void whatIsNotAShardIsRefused() throws IOException {
        assertThat(merge(folder.resolve("typo").toString())).isEqualTo(2);
        assertThat(said()).contains("there is no shard in " + folder.resolve("typo"));
        for (var text : List.of("", "null", "{}", "{\"plan\":")) {
            Files.writeString(shard(1).shard(), text);
            assertThat(merge()).isEqualTo(2);
            assertThat(said()).contains("cannot read " + shard(1).shard());
        }
        Files.delete(shard(1).shard());
        assertThat(chaos("report", reports(), "--merge", shard(1).path().toString()))
                .isEqualTo(2);
        assertThat(said()).contains("is a run, but not a shard");
        assertThat(chaos("report", "--gate")).isEqualTo(2);
        assertThat(said()).contains("require --merge");
    }

    @Test
    void aShardsGateIgnoresOtherShardsAndTheMergedGateNoticesWhatNoShardRan() throws IOException {
        recordBaseline("A.a", "B.b", "Gone.gone");
        var policy =
                new GatePolicy(Baseline.read(folder.resolve("baseline.json")).orElseThrow());
        for (var index = 1; index <= 3; index++) {
            var result =
                    new RunResult(shard(index), HistoryFile.read(shard(index).history()));
            assertThat(run("--gate").gate(policy, List.of(), result))
                    .as(this::said)
                    .isZero();
        }
        assertThat(merge(baseline())).isEqualTo(3);
        assertThat(said()).contains("1 of 3 required experiments were not run: Gone.gone");

        store(1, trials -> trials.recovered(29_000, 29_000, 29_000, 29_000, 29_000));
        assertThat(run("--gate").gate(policy, List.of(), new RunResult(shard(1), HistoryFile.read(shard(1).history()))))
                .isOne();
        assertThat(merge(baseline())).isOne();
    }

    @Test
    void aNarrowedSelectionRequiresItselfAndGatedShardsAreGatedWhenMerged() throws IOException {
        recordBaseline("A.a", "B.b", "Gone.gone");
        for (var index = 1; index <= 3; index++) {
            var file = ShardFile.read(shard(index)).orElseThrow();
            new ShardFile(file.plan(), true, true, true, file.attempts()).write(shard(index));
        }
        assertThat(merge(baseline())).as(this::said).isZero();

        assertThat(merge()).isZero();
        assertThat(said()).contains("no baseline is in use", "Gate passed; times were not compared");
    }

    @Test
    void aMergeWithoutTheShardsBaselineKeepsTheirRegressions() throws IOException {
        store(1, trials -> trials.recovered(29_000, 29_000, 29_000, 29_000, 29_000));
        assertThat(merge("--gate")).isZero();
        var policy =
                new GatePolicy(Baseline.read(folder.resolve("baseline.json")).orElseThrow());
        new RunGate(policy, Printed.console(new ByteArrayOutputStream()))
                .apply(Report.read(shard(1)), GateScope.only(List.of("A.a")), List.of());
        assertThat(merge("--gate")).isOne();
        assertThat(merge("--no-baseline")).isZero();
    }

    @Test
    void theReferencesOfTheShardsAreMergedAndMustBeTheSame() {
        var rounds = new RoundsFile(Optional.of(new RoundsFile.MeasuredReference("main", "c0ffee")), Map.of());
        rounds.write(shard(1));
        store(shard(1).reference(), steady(new JudgedTrials("night", "A.a")).histories());
        assertThat(merge("--gate")).isEqualTo(2);
        assertThat(said()).contains("c0ffee and none");

        rounds.write(shard(2));
        assertThat(merge("--no-baseline")).as(this::said).isEqualTo(3);
        store(shard(2).reference(), steady(new JudgedTrials("night", "B.b")).histories());
        assertThat(merge("--no-baseline")).as(this::said).isZero();
        assertThat(said()).contains("2 of 2 times compared with the reference main");
    }
}
