package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.output.MarkdownSummary;
import aeterna.chaos.report.page.Page;
import aeterna.chaos.wiring.RunReporter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequirementsTest {
    private static final CatalogueNames CATALOGUE = new CatalogueNames(
            List.of("Db.a", "Db.b", "Db.race", "DbOther.c"), List.of("Db.a", "Db.b", "DbOther.c"), List.of("Db.race"));

    @TempDir
    private Path home;

    @BeforeEach
    void project() throws IOException {
        file("scenarios/requirements.yaml", """
                requirements:
                  failover: {title: Failover, experiments: [Db], times: [recoveryTime]}
                  data: {title: Data, promises: [noDataLoss]}
                """);
        file("scenarios/expected.yaml", "Db.race: {any: {any: 'BROKEN (recoveryTime or never): an upstream race'}}");
    }

    private void file(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text);
    }

    private static JudgedTrials trials(String name) {
        return new JudgedTrials("night", name);
    }

    private static List<History> all(JudgedTrials... trials) {
        return Stream.of(trials).flatMap(one -> one.histories().stream()).toList();
    }

    private static List<History> expecting(Expectation expected, JudgedTrials... trials) {
        return all(trials).stream()
                .map(history -> {
                    var was = history.began().setting();
                    return SampleRun.as(
                            new Setting(
                                    was.run(),
                                    was.scenario(),
                                    was.trial(),
                                    was.seed(),
                                    was.provider(),
                                    was.topology(),
                                    was.profile(),
                                    was.flavours(),
                                    expected,
                                    List.of()),
                            history);
                })
                .toList();
    }

    private static Expectation under90s(String reason) {
        return new Expectation(
                Expectation.Word.EITHER,
                reason,
                List.of("recoveryTime"),
                Map.of("recoveryTime", Duration.ofSeconds(90)),
                List.of(),
                Map.of());
    }

    private Report report(List<History> histories) {
        return described(new Report(new RunDirectory(home), histories, List.of()));
    }

    private Report described(Report report) {
        return new RunReporter(home).describe(report, CATALOGUE, Optional.empty());
    }

    private RequirementResult failover(JudgedTrials... trials) {
        return RequirementResult.of(report(all(trials))).get(0);
    }

    private static List<String> statuses(Report report) {
        return RequirementResult.of(report).stream()
                .map(RequirementResult::status)
                .toList();
    }

    private static List<String> outputs(Report report) throws IOException {
        return List.of(
                String.join("\n", Printed.lines(report, TextLayout.UNWRAPPED, true)),
                MarkdownSummary.of(report),
                Page.of(report),
                Summary.of(report).json());
    }

    private void baseline(JudgedTrials trials) throws IOException {
        file("reports/baseline.json", Baseline.of(trials.histories()).json());
    }

    @Test
    void isKeptOnlyIfEveryExperimentRanAndEveryTrialHeld() {
        var a = trials("Db.a").recovered(3_000);

        assertThat(failover(a, trials("Db.b").recovered(4_000)).status()).isEqualTo("kept");
        assertThat(failover(a).status()).isEqualTo("kept-where-run");
        assertThat(failover(a).notRun()).containsExactly("Db.b");
        assertThat(failover(trials("DbOther.c").recovered(1)).status()).isEqualTo("not-run");
        assertThat(failover(a, trials("Db.b").recovered(1, 31_000, 1)).status()).isEqualTo("not-kept");
        var excused =
                failover(a, trials("Db.b").recovered(1).trial(a.recovery(31_000).excusedBy("busy: ")));
        assertThat(excused.status()).isEqualTo("not-proven");
        assertThat(excused.worst().text()).isEqualTo("31 s (limit 30 s, VOID)");
    }

    @Test
    void anExpectedNotApplicableCountsForNeitherSide() {
        var histories = new ArrayList<>(
                all(trials("Db.a").recovered(1), trials("DbOther.c").recovered(1)));
        histories.add(new History(List.of(
                Histories.began("Db.b", new Expectation(Expectation.Word.NOT_APPLICABLE, "no disk")),
                new Entry.Judged(1, Verdict.VOID, "no disk", Reason.NOT_APPLICABLE))));

        assertThat(statuses(report(histories))).containsOnly("kept");
        assertThat(statuses(report(histories.subList(2, 3)))).containsOnly("not-run");
        assertThat(Headline.of(report(histories))).startsWith("Passed: 2 HELD, 1 VOID (not applicable)");
        assertThat(Headline.style(report(histories))).isEqualTo("mixed");
    }

    @Test
    void anIncompleteRunKeepsNothing() {
        var histories = all(
                trials("Db.a").recovered(1),
                trials("Db.b").recovered(1),
                trials("DbOther.c").recovered(1));
        var run = new RunDirectory(home);
        var missing = Optional.of(new MergeFile(2, List.of("shard 2/2 did not finish")));

        assertThat(statuses(report(histories))).containsOnly("kept");
        assertThat(statuses(described(new Report(run, histories, List.of(), missing, ReportContext.NONE))))
                .containsOnly("not-proven");
        assertThat(statuses(described(new Report(run, histories, List.of(new Problem("damaged", ""))))))
                .containsOnly("not-proven");
    }

    @Test
    void anAcceptedFailureIsNotKept() {
        var accepted = report(expecting(under90s("slow"), trials("Db.a").recovered(40_000)));
        var beyond = report(expecting(under90s("slow"), trials("Db.a").recovered(40_000, 95_000)));

        assertThat(statuses(accepted)).containsExactly("not-kept", "kept-where-run");
        assertThat(RequirementResult.of(accepted).get(0).accepted()).isEqualTo(Map.of("Db.a", "slow"));
        assertThat(RequirementResult.of(beyond).get(0).accepted()).isEmpty();
        assertThat(failover(trials("Db.a").recovered(40_000)).accepted()).isEmpty();
    }

    @Test
    void everyOutputNamesKnownIssuesAndAcceptedFailuresOutsideTheRequirements() throws IOException {
        var report = report(expecting(
                under90s("slow"),
                trials("Db.a").recovered(1),
                trials("DbOther.c").recovered(40_000)));

        assertThat(outputs(report))
                .allSatisfy(text -> assertThat(text)
                        .contains("1 BROKEN (accepted)", "1 HELD", "1 known issue open", "an upstream race", "Failover")
                        .doesNotContain("As expected"));
        assertThat(RequirementResult.of(report))
                .map(RequirementResult::knownIssues)
                .containsExactly(List.of("Db.race"), List.of());
    }

    @Test
    void theWorstTimeIsTheLargestShareOfItsLimit() {
        var a = trials("Db.a").recovered(20_000);
        var never = trials("Db.b").recovered(80_000).trial(a.recovery(40_000).withReason(Reason.NEVER_RECOVERED));

        assertThat(failover(a, trials("Db.b").limit(5).recovered(1_000, 4_000, 2_000))
                        .worst())
                .isEqualTo(new WorstTime("Db.b", "recoveryTime", "HELD", 4_000L, 5_000, List.of()));
        assertThat(failover(a, never).worst().measuredMs()).isNull();
    }

    @Test
    void aRequirementThatIsNotKeptShowsWhatBrokeInsteadOfAKeptTime() {
        var a = trials("Db.a");
        var report = report(all(a.trial(a.recovery(1_410), JudgedTrials.dataLoss(Verdict.BROKEN))));

        assertThat(RequirementResult.of(report).get(0).broken().promise()).isEqualTo("noDataLoss");
        assertThat(MarkdownSummary.of(report))
                .contains("| broke noDataLoss<br>")
                .doesNotContain("1.41 s (limit");
    }

    @Test
    void scatteredErrorsAreNotShownAsATime() {
        var a = trials("Db.a");
        var report = report(all(a.trial(a.recovery(131_000).withReason(Reason.ERRORS))));

        assertThat(MarkdownSummary.of(report)).contains("| broke recoveryTime<br>");
        assertThat(failover(trials("Db.a").recovered(131_000)).broken()).isNull();
    }

    @Test
    void theTopNamesTheRelease() throws IOException {
        var release = report(all(trials("Db.a").release("0.8.0").recovered(1)));
        var custom = trials("shop.kill").customStack("shop").image("shop:7", "sha256:1");

        assertThat(List.of(MarkdownSummary.of(release), Page.of(release)))
                .allSatisfy(text -> assertThat(text).containsSubsequence("Release", "Aeterna 0.8.0", "Failover"));
        assertThat(new RunSubject(all(custom.recovered(1))).release()).isEqualTo("shop with shop:7");
        assertThat(new RunSubject(all(trials("Db.a").release("").recovered(1))).release())
                .isEqualTo("no Aeterna release");
    }

    @Test
    void theLoadIsThatOfTheAttemptsWithAFault() {
        var client = Histories.writer("w", Duration.ofMillis(100));
        var slow = Histories.writer("r", Duration.ofMillis(500));
        var one = new Histories().client(client).act(1_000).history();
        var two = new Histories().client(client).client(slow).act(1_000).history();
        var unhit = new Histories().client(slow).history();

        assertThat(new RunSubject(List.of(one, two, unhit)).load()).contains("10 to 12 requests a second");
        assertThat(new RunSubject(List.of(unhit)).load()).isEmpty();
    }

    @Test
    void comparesOnlyTheSameExperimentWithTheBaseline() throws IOException {
        baseline(new JudgedTrials("before", "Db.a").recovered(9_000, 11_000));
        var slow = trials("Db.b").recovered(29_000);

        assertThat(failover(trials("Db.a").recovered(12_000), slow).change())
                .isEqualTo(new BaselineChange(1, "Db.a", "recoveryTime", 10_000L, 12_000L, "+2 s (10 s to 12 s)"));
        assertThat(failover(slow).change()).isNull();
        assertThat(failover(trials("Db.a").trial(slow.recovery(1), JudgedTrials.dataLoss(Verdict.BROKEN)))
                        .change())
                .isEqualTo(
                        new BaselineChange(1, "Db.a", "noDataLoss", null, null, "missed in 1 of 1 trials, was 0 of 2"));
    }

    @Test
    void aHeldTrialWithoutATimeIsLeftOutOfTheMean() throws IOException {
        baseline(new JudgedTrials("before", "Db.a").recovered(10_000));
        var now = trials("Db.a");
        now.trial(now.recovery(Verdict.HELD, Optional.empty()));

        assertThat(failover(now).change().measuredMs()).isNull();
        assertThat(failover(now.recovered(12_000)).change().measuredMs()).isEqualTo(12_000);
    }

    @Test
    void saysWhyItComparesNothing() throws IOException {
        assertNotCompared("no baseline");
        baseline(new JudgedTrials("before", "Db.a").under("offline", "stock").recovered(1));
        assertNotCompared("node timers 'stock'");
        baseline(trials("Db.a").recovered(1));
        assertNotCompared("this run is the baseline");
        file("reports/baseline.json", "{");
        assertNotCompared("baseline.json");
    }

    private void assertNotCompared(String reason) {
        var report = report(all(trials("Db.a").recovered(1)));
        assertThat(report.context().baseline().note())
                .startsWith("Not compared")
                .contains(reason);
        assertThat(RequirementResult.of(report)).allMatch(result -> result.change() == null);
    }

    @Test
    void aCustomStackHasOneRowPerPromise() throws IOException {
        var histories = all(trials("shop.kill").recovered(31_000));

        assertThat(RequirementResult.of(report(histories)))
                .map(RequirementResult::id)
                .containsExactly("recoveryTime", "noDataLoss");
        assertThat(statuses(report(histories))).containsExactly("not-kept", "kept-where-run");
        assertThat(report(histories).context().knownIssues()).isEmpty();
        baseline(new JudgedTrials("before", "shop.freeze").recovered(1));
        assertThat(RequirementResult.of(report(histories)).get(1).notRun()).containsExactly("shop.freeze");
    }

    @Test
    void aMistakeInTheFileIsNotIgnored() throws IOException {
        file("scenarios/requirements.yaml", "requirements: {x: {title: X, experiments: [Db.a, Db.typo]}}");
        assertThat(failover(trials("Db.a").recovered(1)).notRun()).containsExactly("Db.typo");
        for (var wrong : List.of("X, experiment: [Db]", "X, experiments: []", "X, promises: ", "''")) {
            file("scenarios/requirements.yaml", "requirements: {x: {title: " + wrong + "}}");
            assertThatThrownBy(() -> new RunReporter(home)).hasMessageContaining("requirements.yaml:1");
        }
    }

    @Test
    void markdownKeepsTextAsText() {
        var text = "a\\|b <img> `c`\r\n# @team #1 [x](http://y) &lt;";
        var escaped = "a\\\\\\|b &lt;img&gt; \\`c\\` \\# @&#8203;team \\#&#8203;1 \\[x\\](http:&#8203;//y) &amp;lt;";

        assertThat(MarkdownSummary.of(
                        report(expecting(under90s(text), trials(text).recovered(40_000)))))
                .contains("<br>" + escaped + " |", "- " + escaped + " (recoveryTime): " + escaped + "\n");
    }

    @Test
    void markdownNamesTheExperimentOfANote() {
        var entries =
                new ArrayList<>(all(trials("Db.a").recovered(1_000)).get(0).entries());
        entries.add(1, new RunEvent.NotTested(0, "old data not checked"));
        var noted = new History(entries);
        var other = all(trials("Db.b").recovered(2_000)).get(0);

        assertThat(MarkdownSummary.of(report(List.of(noted, other)))).contains("- old data not checked (Db.a)\n");
    }

    @Test
    void markdownFitsACommentAndStartsWithTheUnexpected() {
        var many = IntStream.range(0, 200)
                .mapToObj(i -> trials("shop.e" + i).recovered(i == 199 ? 95_000 : 40_000))
                .toArray(JudgedTrials[]::new);

        var text = MarkdownSummary.of(report(expecting(under90s("@".repeat(900)), many)));

        assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(60_000);
        assertThat(text)
                .containsSubsequence("**BROKEN** shop.e199", "| Promise", "shop.e0", "198 more", "offline flavour");
    }
}
