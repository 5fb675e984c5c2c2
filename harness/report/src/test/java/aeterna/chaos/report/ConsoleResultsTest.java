package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.GateText;
import aeterna.chaos.report.output.MarkdownSummary;
import aeterna.chaos.report.output.ResultText;
import aeterna.chaos.report.page.Page;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleResultsTest {
    private static final Explanation RECREATE = new Explanation(
            List.of(
                    new Explanation.Milestone(Duration.ZERO, "all 3 pods of web stopped"),
                    new Explanation.Milestone(Duration.ofSeconds(23), "the first new pod was Ready")),
            Optional.of(new Explanation.Cause(
                    "recreate", "Deployment web stops all old pods first", Optional.of("app.yaml:9"))),
            Optional.of(new Explanation.Fix("strategy: RollingUpdate", List.of())),
            List.of("pool exhausted"));

    private static Finding recovery(long millis) {
        var verdict = millis > 10_000 ? Verdict.BROKEN : Verdict.HELD;
        return new Finding(
                        "served again within 10 s",
                        verdict,
                        Optional.of(Duration.ofSeconds(10)),
                        Optional.of(Duration.ofMillis(millis)),
                        Duration.ZERO,
                        "GET / timed out",
                        List.of(),
                        "recoveryTime",
                        Reason.defaultFor(verdict))
                .asStandalone();
    }

    private static History history(String name, Trial trial, Finding finding, Entry... more) {
        var setting = new Setting(
                "run",
                "shop." + name,
                trial,
                42,
                "k3s",
                "three-zones",
                "shop",
                new TreeMap<>(),
                Expectation.held(),
                List.of(),
                "",
                new ExperimentConditions("tuned", Duration.ZERO, Duration.ZERO, List.of(), "stack.yaml", ""),
                List.of(),
                "");
        var entries = new ArrayList<Entry>(
                List.of(new Entry.Began(0, Instant.EPOCH, setting, name, "a fault", Hold.oneShot(), List.of())));
        entries.add(finding);
        entries.addAll(List.of(more));
        entries.add(new Entry.Judged(1, finding.verdict(), finding.statement(), finding.reason()));
        return new History(entries);
    }

    private static History history(String name, Finding finding, Entry... more) {
        return history(name, Trial.ONLY, finding, more);
    }

    private static List<String> lines(int columns, boolean verbose, List<History> histories) {
        return Printed.lines(Printed.report(histories), new TextLayout(columns, false), verbose);
    }

    private static List<History> stored(String name) throws URISyntaxException {
        return HistoryFile.read(
                Path.of(ConsoleResultsTest.class.getResource("/results/" + name).toURI()));
    }

    @Test
    void aHeldResultIsOneLineAndABrokenOneSaysWhyAndWhatHelps() {
        var histories =
                List.of(history("kill[web]", recovery(310)), history("roll-out[web]", recovery(23_200), RECREATE));
        assertThat(String.join("\n", lines(100, false, histories))).isEqualTo("""
            ✓ HELD    kill[web]       recovery 0.3 s of 10 s
            ✗ BROKEN  roll-out[web]   recovery 23.2 s of 10 s

              GET / timed out.
                   0 s  all 3 pods of web stopped
                  23 s  the first new pod was Ready
              Cause  Deployment web stops all old pods first.   app.yaml:9
              Log    pool exhausted
              Fix    strategy: RollingUpdate
              Rerun  ./chaos run 'roll-out[web]' --stack stack.yaml --seed 42 --timers tuned

            Conditions: node timers: tuned
            1 HELD, 1 BROKEN. No data was checked. Report: reports/latest/report.html""");
    }

    @ParameterizedTest
    @CsvSource({"one-held.jsonl, 80, 6", "one-held.jsonl, 120, 6", "smoke.jsonl, 80, 20", "smoke.jsonl, 120, 20"})
    void aRealRunThatHeldIsShort(String file, int columns, int most) throws URISyntaxException {
        var lines = lines(columns, false, stored(file));
        assertThat(lines).hasSizeLessThanOrEqualTo(most).allMatch(line -> line.length() <= columns);
        assertThat(String.join("\n", lines))
                .contains("recovery ", "substitutes: node image")
                .doesNotContain("confidence", "Time spent", "kept", "…", " read new");
    }

    @Test
    void everySummarySaysWhatWasExercised() {
        var api = ClientOrigin.of("api");
        var called = new LedgerEvent.OperationsCalled(
                0,
                api,
                OperationResult.CallPass.BEFORE_FAULT,
                List.of(
                        new OperationResult("GET /a", "", OperationResult.CallOutcome.WORKED, ""),
                        new OperationResult(
                                "GET /a",
                                "with its optional fields",
                                OperationResult.CallOutcome.NOT_EXERCISED,
                                "HTTP 429"),
                        new OperationResult("POST /b", "", OperationResult.CallOutcome.NOT_EXERCISED, "HTTP 403")),
                List.of("GET /c"));
        var histories = List.of(
                history("kill[web]", recovery(310), Histories.injecting(0), polling("api"), polling("web"), called));

        assertThat(lines(120, false, histories))
                .contains(
                        "Exercised: api: 1 of 2 operations, but not POST /b (HTTP 403); web: GET /health",
                        "API change: the release drops GET /c");
        assertThat(MarkdownSummary.of(Printed.report(histories))).contains("1 of 2 operations", "drops GET /c");
        assertThat(Summary.of(histories).json().replaceAll("\\s+", " "))
                .contains("\"left_out\" : { \"POST /b\" : \"HTTP 403\" }", "\"requests\" : [ \"GET /health\" ]");
    }

    private static Entry polling(String name) {
        var second = Duration.ofSeconds(1);
        return new Entry.ClientBegan(
                0,
                new Client(
                        name + " read new",
                        Op.Kind.READ,
                        Op.Connection.NEW,
                        second,
                        second,
                        1,
                        "",
                        "",
                        second,
                        "",
                        "GET /health",
                        Optional.empty(),
                        ClientOrigin.of(name),
                        name,
                        false));
    }

    private static History watched(String name, long recoveryMillis, long seconds) {
        var none = new ServiceLevels.Latency(0, Duration.ZERO, Duration.ZERO);
        var levels = new ServiceLevels(
                0,
                0,
                Duration.ofSeconds(seconds).toNanos(),
                Duration.ZERO,
                true,
                Duration.ZERO,
                1,
                0,
                none,
                none,
                none);
        return history(name, recovery(recoveryMillis), new RunEvent.ServiceMeasured(1, levels));
    }

    @Test
    void theLastLineSaysForHowLongTheHeldExperimentsWereWatched() {
        var held = watched("a", 310, 50);

        assertThat(lines(80, false, List.of(held, watched("b", 23_200, 30))))
                .contains("1 HELD, 1 BROKEN. Watched for 50 s after the fault. No data was checked.");
        assertThat(lines(80, false, List.of(held, watched("b", 310, 35))))
                .contains("2 HELD. Watched for at least 35 s after each fault. No data was checked.");
    }

    @Test
    void verboseAddsTheTimeProfileAndTheHost() throws URISyntaxException {
        assertThat(String.join("\n", lines(120, true, stored("smoke.jsonl"))))
                .contains("Time spent: 6 min 20 s", "2 CPUs", "leader election (qdrant) 2.3 s of 5 s");
    }

    @Test
    void cluesAreShownOnlyWhileTheCauseIsUnknown() {
        var finding = recovery(23_200)
                .with(List.of(
                        Remark.essential("it relapsed"), Remark.clue("a lease"), Remark.background("reads: 1 s")));
        assertThat(Printed.of(List.of(history("a", finding))))
                .contains("It relapsed.", "A lease.", "Cause unknown.")
                .doesNotContain("1 s");
        var explained = List.of(history("a", finding, RECREATE));
        assertThat(Printed.of(explained)).contains("It relapsed.").doesNotContain("A lease.");
        assertThat(lines(100, true, explained)).contains("  A lease.", "  Reads: 1 s.");
    }

    @Test
    void aHeldResultIsExplainedOnlyIfItFailsTheGate() throws IOException {
        var unknown = new Explanation(RECREATE.events(), Optional.empty(), Optional.empty(), List.of("slow query"));
        var passed = Printed.report(List.of(history("upgrade", recovery(3_000), unknown)));
        var context = passed.context();
        var regressed = passed.with(new ReportContext(
                List.of(),
                context.catalogue(),
                List.of(),
                context.baseline(),
                Optional.empty(),
                Set.of("shop.upgrade")));

        assertThat(outputs(passed)).noneMatch(text -> text.contains("slow query") || text.contains("Cause unknown"));
        assertThat(outputs(regressed)).allMatch(text -> text.contains("slow query") && text.contains("regressed"));
        assertThat(outputs(regressed).get(0)).startsWith("✗ HELD").doesNotContain("✓");
    }

    private static List<String> outputs(Report report) throws IOException {
        return List.of(
                String.join("\n", Printed.lines(report, TextLayout.UNWRAPPED, false)),
                MarkdownSummary.of(report),
                Summary.of(report).json(),
                Page.of(report));
    }

    @Test
    void aFailedGateHasOneOutcome() {
        var unproven = GateResult.unmeasured("main").and(List.of(), List.of("b was VOID"));
        var failed = unproven.and(List.of("a was BROKEN"), List.of());

        assertThat(gateLines(unproven)).contains("? UNPROVEN      b was VOID", "Unproven: b was VOID");
        assertThat(gateLines(failed)).contains("b was VOID", "FAILED").doesNotContainIgnoringCase("unproven");
    }

    private static String gateLines(GateResult result) {
        return new GateText(TextLayout.UNWRAPPED).of(result, List.of(), Optional.empty()) + " "
                + ReportContext.GateSummary.of(result).details();
    }

    @Test
    void aRedundancyThatWasNotAwaitedIsNoRemark() {
        var notAwaited = Finding.of(Promises.redundantAgainWithin(Duration.ofMinutes(2)), Verdict.VOID, "not yet");

        assertThat(ExperimentResult.of(history("a", recovery(23_200), notAwaited))
                        .mainRemarks())
                .isEmpty();
    }

    @Test
    void thePromisesOfAStuckFaultAreNoRemark() {
        var stuck = new Finding(
                        "the requested operation completes",
                        Verdict.BROKEN,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "no progress for 3 min",
                        List.of(),
                        "faultCompletes",
                        Reason.STUCK)
                .asStandalone();
        var notJudged = recovery(0).voidedBy(Reason.STUCK, "the fault did not complete");

        assertThat(ResultText.plain(ExperimentResult.of(history("a", stuck, notJudged))))
                .contains("progress for 3 min")
                .doesNotContain("could not verify");
    }

    @Test
    void aBrokenResultNamesWhatItCouldNotVerifyAndWhatItSaw() {
        var unread = Finding.of(
                Promises.noAcknowledgedWriteLost(), Verdict.VOID, "the writes of client files could not be read back");
        var seen = new Explanation(
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of("The fault hit the pod db-1."));

        assertThat(ResultText.plain(ExperimentResult.of(history("a", recovery(23_200), unread, seen))))
                .contains("The run could not verify '" + unread.label()
                        + "': the writes of client files could not be read back.")
                .contains("Cause unknown.\n  Seen", "The fault hit the pod db-1.");
    }

    @Test
    void aVoidLeadsWithItsReasonAndSaysWhatToDo() {
        var starved = recovery(12_000).voidedBy(Reason.CPU_STARVED, "CPU starvation may explain the miss");
        assertThat(lines(100, false, List.of(history("a", starved))))
                .startsWith(
                        "? VOID    a   recovery 12 s of 10 s · cpu-starved",
                        "",
                        "  CPU starvation may explain the miss.",
                        "  GET / timed out.",
                        "  Next   Stop other programs. Raise 'every' for the clients in the stack file, or add CPUs.");
    }

    @Test
    void aFailedRollbackIsShownBesideABrokenPromise() {
        var history =
                history("a", recovery(23_200), new Entry.Voided(1, "could not remove fault", Reason.HARNESS_ERROR));
        assertThat(Printed.of(List.of(history))).contains("GET / timed out.", "Could not remove fault.");
    }

    @Test
    void aSharedConditionIsStatedOnce() {
        var note = new RunEvent.NotTested(1, "proves connections only");
        var text = Printed.of(List.of(history("a", recovery(1), note), history("b", recovery(1), note)));
        assertThat(text).containsOnlyOnce("proves connections only").containsOnlyOnce("node timers");
        assertThat(text.lines().filter(line -> line.endsWith("see [1]"))).hasSize(2);
    }

    @Test
    void footnotesAreListedInAscendingOrder() {
        var shared = new RunEvent.NotTested(1, "proves connections only");
        var own = new RunEvent.NotTested(1, "has no volume");
        assertThat(Printed.of(List.of(history("a", recovery(1), shared), history("b", recovery(1), own, shared))))
                .contains("see [1] [2]", "[2] has no volume");
    }

    @Test
    void statisticsNeedSeveralTrials() {
        var first = history("a", new Trial(1, 2, 1), recovery(1_000));
        var second = history("a", new Trial(2, 2, 1), recovery(3_000));
        assertThat(Printed.of(List.of(first, second)))
                .contains("recovery 3 s of 10 s", "kept in 2 of 2", "median 1 s", "confidence");
        assertThat(Printed.of(List.of(first))).doesNotContain("kept in", "median", "confidence");
    }

    @ParameterizedTest
    @CsvSource({"10040, 10.04 s of 10 s", "10004, 10.004 s of 10 s", "9960, 9.96 s of 10 s", "10000, 10 s of 10 s"})
    void roundingNeverReachesTheLimit(long millis, String shown) {
        assertThat(Printed.of(List.of(history("a", recovery(millis))))).contains("recovery " + shown);
    }

    @Test
    void aSearchGetsOneLineForABrokenResult() {
        var lines = new ArrayList<String>();
        var results = new ConsoleResults(TextLayout.UNWRAPPED, false, lines::add);
        results.printHeadsOnly();
        results.result(Printed.report(List.of(history("a", recovery(23_200), RECREATE)))
                .series()
                .get(0));
        assertThat(lines).singleElement().asString().startsWith("✗ BROKEN");
    }

    @Test
    void timesStandInOneColumn() throws URISyntaxException {
        assertThat(lines(120, false, stored("smoke.jsonl")).stream()
                        .filter(line -> line.startsWith("✓"))
                        .map(line -> line.indexOf("recovery "))
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aResultThatWasPrintedIsNotRepeatedAtTheEnd() {
        var report = Printed.report(List.of(history("a", recovery(1)), history("b", recovery(1))));
        var lines = new ArrayList<String>();
        var results = new ConsoleResults(TextLayout.UNWRAPPED, false, lines::add);
        results.result(report.series().get(0));
        assertThat(lines).hasSize(1);
        results.finish(report);
        assertThat(lines).filteredOn(line -> line.contains("HELD")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 41, 80})
    void wrappingLosesNothing(int columns) {
        var words = "word 12 s ".repeat(200) + "x".repeat(300) + " end";
        var history = history("a", recovery(23_200).with(Remark.essential("1 " + words)));
        var lines = lines(columns, false, List.of(history));
        assertThat(String.join(" ", lines).replaceAll(" +", " ")).contains(words);
        assertThat(lines).filteredOn(line -> line.contains("word")).allMatch(line -> line.length() <= columns);
    }

    @Test
    void onlyATerminalWithColoursGetsEscapeCodes() {
        var report = Printed.report(
                List.of(history("a", recovery(23_200).with(Remark.essential("\u001b[2Jcleared \u009b1A")))));
        assertThat(String.join("", Printed.lines(report, new TextLayout(80, false), false)))
                .doesNotContain("\u001b", "\u009b");
        assertThat(String.join("", Printed.lines(report, new TextLayout(80, true), false)))
                .contains("\u001b[1;31m✗ BROKEN")
                .doesNotContain("\u001b[2J");
    }
}
