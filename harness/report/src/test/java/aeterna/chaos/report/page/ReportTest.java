package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Printed;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.SampleRun;
import aeterna.chaos.report.output.ReportFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReportTest {
    private static final int PAGE_LIMIT = 3_000_000;

    private static final History BROKEN = SampleRun.broken();

    /** For the tests that change a run, which do not depend on its request rate. */
    private static final List<History> SMALL = List.of(SampleRun.held(), SampleRun.broken(1_000), SampleRun.voided());

    /** The full-size run, reported once for the tests that only read it. */
    private static Report full;

    @TempDir
    private Path temp;

    private Reports reports;
    private RunDirectory run;

    @BeforeAll
    static void reportTheFullRun(@TempDir Path directory) throws IOException {
        full = Report.read(SampleRun.write(new Reports(directory), List.of(SMALL.get(0), BROKEN, SMALL.get(2))));
        ReportFiles.write(full);
    }

    @BeforeEach
    void writeTheSmallRun() throws IOException {
        reports = new Reports(temp.resolve("reports"));
        run = SampleRun.write(reports, SMALL);
    }

    @Test
    void thePageTellsTheFacts() throws IOException {
        var page = Files.readString(full.folder().page());
        assertThat(page)
                .contains("2 of 3 not as expected: 1 BROKEN, 1 VOID")
                .contains("writes resume after the primary dies")
                .contains("Api read reused timed out for 47.3 s (limit 30 s)")
                .contains("14 lost: acknowledged, but missing from the store")
                .contains("<code>w0-10000</code>")
                .contains("uid of aeterna/aeterna-postgres-1 changed")
                .contains("took 0.14 s; the rollback took ")
                .contains("patroni ttl 20 s less one loop_wait of 5 s")
                .contains("pods aeterna/aeterna-postgres-1, aeterna/api-7d9-x2; nodes node-1, node-2; zone zone-a")
                .contains("./chaos run PostgresPrimaryLossScenario.aStandbyTakesOverAndKeepsEveryAcknowledgedWrite"
                        + " --seed 42")
                .contains("HA requirements, 3.3 Failover Behavior: A standby is promoted by itself within 30 s.")
                .contains("(flavour offline): api, pooler, postgres")
                .contains("logs%20of%20pods/aeterna-postgres-1.log")
                .contains("<td>aeterna-postgres-2</td><td>acknowledges writes on WAL timeline 2</td>")
                .contains("<td>aeterna-postgres</td><td>leader is now aeterna-postgres-2, timeline 2</td>");
        assertThat(page.length()).isLessThan(PAGE_LIMIT);
    }

    @Test
    void thePageNeedsNothingBesideItselfAndRunsNoForeignScript() throws IOException {
        var page = Files.readString(full.folder().page());
        assertThat(page)
                .doesNotContain("<script>alert")
                .doesNotContain("<img")
                .doesNotContain("\u001b")
                .doesNotContainPattern("(?i)<(link|iframe|object)\\b")
                .doesNotContainPattern("\\b(src|href)=\"(https?:)?//")
                .contains("default-src 'none'")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;");
        // Two scripts that run, each named by the page's own policy, and one block of data per timeline.
        assertThat(page.split("<script>", -1)).hasSize(3);
        assertThat(page.split("'sha256-", -1)).hasSize(3);
        assertThat(page.split("<script type=\"text/plain\"", -1)).hasSize(4);
    }

    @Test
    void inAClusterOfOthersItBeginsWithHowItsOwnerEndsTheRun() throws IOException {
        var command = "kubectl delete jobs -n aeterna-chaos -l aeterna.chaos/run=1a2b3c4d";
        var usual = SampleRun.held().began().setting();
        var there = new Setting(
                usual.run(),
                usual.scenario(),
                usual.trial(),
                usual.seed(),
                "existing",
                usual.topology(),
                usual.profile(),
                usual.flavours(),
                usual.expected(),
                usual.sources(),
                command,
                ExperimentConditions.UNKNOWN,
                List.of(),
                "");
        SampleRun.write(reports, List.of(SampleRun.as(there.with(Trial.ONLY, 43), SampleRun.held())));
        ReportFiles.write(Report.read(run));
        assertThat(Files.readString(run.page()))
                .containsPattern("<header>\n<p class=\"owner\">[^<]*<code>" + Pattern.quote(command) + "</code>");
        assertThat(Files.readString(run.summary())).contains("\"owners_end\" : \"" + command + "\"");
    }

    @Test
    void theTimelineKeepsTheExactEdgesOfOutages() {
        var timeline = Timeline.of(BROKEN, 1_200).orElseThrow();
        assertThat(timeline.lanes()).hasSize(6);
        var dark = timeline.lanes().get(5).outages().get(0);
        var seconds = SampleRun.DARK.toMillis() / 1000.0;
        assertThat(dark.limit()).isEqualTo(30.0);
        assertThat(dark.from()).isBetween(-0.05, 0.0);
        assertThat(dark.to()).isBetween(seconds, seconds + 0.1);
        assertThat(timeline.fault().from()).isZero();
        assertThat(timeline.fault().to()).isEqualTo(75.0);
        assertThat(timeline.lanes()).allSatisfy(clientLane -> {
            assertThat(clientLane.ok()).hasSizeLessThan(1_300);
            var bad = clientLane.bad().stream()
                    .flatMapToInt(slot -> IntStream.of(
                            slot.get(1).intValue(),
                            slot.get(2).intValue(),
                            slot.get(3).intValue()))
                    .sum();
            var ok = clientLane.ok().stream().mapToInt(count -> count).sum();
            assertThat(ok + bad).as(clientLane.name()).isEqualTo(5_700);
        });
    }

    @Test
    void aManyHoursRunFitsThePage() {
        var few = Timeline.of(BROKEN, 10);
        assertThat(few.orElseThrow().packed().length()).isLessThan(60_000);
    }

    @Test
    void writingAgainGivesTheSameBytes() throws IOException {
        ReportFiles.write(Report.read(run));
        var first = contents();
        ReportFiles.write(Report.read(run));
        assertThat(contents()).isEqualTo(first).hasSizeGreaterThan(12);
    }

    @Test
    void junitCallsBrokenAFailureAndVoidAnErrorAndSkipsNothing() throws Exception {
        var suite = xml(full.folder().junit()).getDocumentElement();
        assertThat(suite.getAttribute("tests")).isEqualTo("3");
        assertThat(suite.getAttribute("failures")).isEqualTo("1");
        assertThat(suite.getAttribute("errors")).isEqualTo("1");
        assertThat(suite.getAttribute("skipped")).isEqualTo("0");
        var cases = suite.getElementsByTagName("testcase");
        assertThat(cases.getLength()).isEqualTo(3);
        assertThat(((Element) cases.item(0)).getAttribute("classname")).isEqualTo("PostgresPrimaryLossScenario");
        assertThat(((Element) cases.item(0)).getElementsByTagName("failure").getLength())
                .isZero();
        assertThat(((Element) cases.item(1)).getElementsByTagName("failure").getLength())
                .isOne();
        assertThat(((Element) cases.item(2)).getElementsByTagName("error").getLength())
                .isOne();
        assertThat(suite.getElementsByTagName("skipped").getLength()).isZero();
    }

    @Test
    void allureCallsBrokenFailedAndVoidBroken() throws IOException {
        var statuses = new TreeMap<String, JsonNode>();
        try (var files = Files.list(full.folder().allure())) {
            for (var file : files.filter(path -> path.toString().endsWith("-result.json"))
                    .toList()) {
                var result = JsonMapper.builder().build().readTree(Files.readAllBytes(file));
                statuses.put(result.get("status").asString(), result);
            }
        }
        assertThat(statuses.keySet()).containsExactly("broken", "failed", "passed");
        var held = statuses.get("passed");
        assertThat(held.get("steps").size()).isEqualTo(13 - 2 + 2);
        assertThat(held.get("attachments").size()).isEqualTo(1);
        assertThat(statuses.get("failed").get("attachments").size()).isEqualTo(3);
        for (var attachment : statuses.get("failed").get("attachments")) {
            assertThat(full.folder().allure().resolve(attachment.get("source").asString()))
                    .isNotEmptyFile();
        }
        var attached = full.folder()
                .allure()
                .resolve(statuses.get("failed")
                        .get("attachments")
                        .get(1)
                        .get("source")
                        .asString());
        assertThat(Files.isSameFile(attached, full.evidence(SampleRun.broken()).get(0)))
                .isTrue();
    }

    /** What Allure calls one test over the nights, in both of its generations: an id, and parameters that are not excluded. */
    private List<String> identities() throws IOException {
        var identities = new ArrayList<String>();
        try (var files = Files.list(run.allure())) {
            for (var file : files.filter(path -> path.toString().endsWith("-result.json"))
                    .toList()) {
                var result = JsonMapper.builder().build().readTree(Files.readAllBytes(file));
                var parameters = new StringBuilder();
                for (var parameter : result.get("parameters")) {
                    if (!parameter.path("excluded").asBoolean(false)) {
                        parameters.append(parameter.get("name")).append(parameter.get("value"));
                    }
                }
                identities.add(result.get("historyId").asString() + result.get("testCaseId") + parameters);
            }
        }
        identities.sort(null);
        return identities;
    }

    @Test
    void allureFindsTheSameTestsAgainInTheNextNight() throws IOException {
        ReportFiles.write(Report.read(run));
        var first = identities();
        var order = JsonMapper.builder()
                .build()
                .readTree(Files.readAllBytes(run.allure().resolve("executor.json")));
        assertThat(order.get("buildOrder").asLong()).isEqualTo(202_611_241_620L);
        var next = SampleRun.held().began().setting().with(Trial.ONLY, 43);
        SampleRun.write(reports, List.of(SampleRun.as(next, SampleRun.held()), SMALL.get(1), SMALL.get(2)));
        ReportFiles.write(Report.read(run));
        assertThat(identities()).isEqualTo(first).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aDamagedHistoryIsToldOfAndTheOthersAreReported() throws Exception {
        var lines = Files.readAllLines(run.history());
        var begin = IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).contains("\"Began\""))
                .toArray();
        lines.set(begin[1] + 500, "{\"type\":\"Op\",\"client\":");
        Files.write(run.history(), lines);

        var report = Report.read(run);
        ReportFiles.write(report);
        assertThat(report.histories()).hasSize(3);
        assertThat(report.histories().get(0).judged().verdict()).hasToString("HELD");
        assertThat(report.histories().get(1).judged().verdict()).hasToString("VOID");
        var line = "history.jsonl:" + (begin[1] + 501);
        assertThat(report.histories().get(1).judged().because())
                .startsWith("its history is damaged: ")
                .contains(line);
        assertThat(Files.readString(run.page())).contains(line).contains("cannot be read");
        assertThat(xml(run.junit()).getDocumentElement().getAttribute("errors")).isEqualTo("3");
    }

    @Test
    void aDamagedBeginningCostsThatScenarioAlone() throws IOException {
        var lines = Files.readAllLines(run.history());
        lines.set(0, "\u0000\u0000");
        Files.write(run.history(), lines);
        var report = Report.read(run);
        ReportFiles.write(report);
        assertThat(report.histories()).hasSize(2);
        assertThat(report.damage()).hasSize(1);
        assertThat(report.damage().get(0)).hasMessageContaining("history.jsonl:1:");
    }

    @Test
    void aTornHistoryIsVoidWhereverItWasTorn() throws IOException {
        var bytes = Files.readAllBytes(run.history());
        var early = Files.readString(run.history()).indexOf('\n') + 100;
        for (var end : new int[] {bytes.length - 1, bytes.length - 500, bytes.length / 2, early}) {
            Files.write(run.history(), Arrays.copyOf(bytes, end));
            var report = Report.read(run);
            ReportFiles.write(report);
            var last = report.histories().getLast().judged();
            assertThat(last.verdict()).hasToString("VOID");
            assertThat(last.because()).startsWith("the history ends before the verdict, in the phase: ");
            assertThat(Files.readString(run.page())).contains("The history ends before the verdict, in the phase: ");
        }
    }

    @Test
    void aRunWithoutAnyHistoryIsAProblem() throws IOException {
        Files.writeString(run.history(), "");
        assertThatThrownBy(() -> Report.read(run))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("contains no experiments");
        Files.delete(run.history());
        assertThatThrownBy(() -> Report.read(run)).isInstanceOf(Problem.class).hasMessageContaining("cannot read");
    }

    @Test
    void runsAreFoundByNameAndTheLastOneByItsLink() throws IOException {
        assertThat(reports.latest()).isEqualTo(run);
        var later = reports.begin("2026-11-25T08-00-00");
        Files.createDirectories(later.path());
        Files.copy(run.history(), later.history());
        assertThat(reports.runs()).containsExactly(later.name(), run.name());
        reports.markLatest(run);
        assertThat(reports.find("latest")).isEqualTo(run);
        reports.markLatest(later);
        assertThat(reports.find("latest")).isEqualTo(later);
        assertThat(reports.path().resolve("latest").resolve("history.jsonl")).exists();
        assertThatThrownBy(() -> reports.find("2026-11-24T16-20-01"))
                .isInstanceOf(Problem.class)
                .extracting(thrown -> ((Problem) thrown).remedy())
                .asString()
                .contains("Did you mean " + run.name());
        Files.delete(reports.path().resolve("latest"));
        Files.writeString(reports.path().resolve("latest"), run.name() + "\n");
        assertThat(reports.latest()).isEqualTo(run);
    }

    @Test
    void aVoidThatWasRepeatedCountsNowhereAndIsSeenEverywhere() throws Exception {
        var setting = SampleRun.held().began().setting();
        SampleRun.write(
                reports,
                List.of(
                        SampleRun.as(setting, SampleRun.voided()),
                        SampleRun.as(setting.with(Trial.ONLY.again(), 42), SampleRun.held())));
        var report = Report.read(run);
        ReportFiles.write(report);
        var scenarios = JsonMapper.builder()
                .build()
                .readTree(Files.readAllBytes(run.summary()))
                .get("scenarios");
        assertThat(scenarios.size()).isEqualTo(1);
        assertThat(scenarios.get(0).get("verdict").asString()).isEqualTo("HELD");
        assertThat(scenarios.get(0).get("trials").toString())
                .containsSubsequence(
                        "\"attempt\":1", "\"verdict\":\"VOID\",\"repeated\":true",
                        "\"attempt\":2", "\"verdict\":\"HELD\",\"repeated\":false");
        assertThat(Printed.of(report.histories())).contains("Retried  Attempt 1 was VOID");
        assertThat(Files.readString(run.page()))
                .contains("Passed: 1 HELD")
                .contains("<dt>Retried</dt><dd><span>Attempt 1 was VOID: ");
        var suite = xml(run.junit()).getDocumentElement();
        assertThat(suite.getAttribute("tests")).isEqualTo("1");
        assertThat(suite.getAttribute("errors")).isEqualTo("0");
        assertThat(suite.getElementsByTagName("flakyError").getLength()).isOne();
    }

    @Test
    void aHistoryFromBeforeThereWereTrialsIsOneOfTheOnlyTrial() throws IOException {
        var text = Files.readString(run.history());
        assertThat(text).contains("\"topology\":\"three-zones\",");
        Files.writeString(
                run.history(),
                text.replaceAll("\"trial\":\\{[^}]*\\},", "").replace("\"topology\":\"three-zones\",", ""));
        var setting = Report.read(run).histories().get(0).began().setting();
        assertThat(setting.trial()).isEqualTo(Trial.ONLY);
        assertThat(setting.topology()).isEmpty();
        assertThat(Report.read(run).damage()).isEmpty();
    }

    private Map<String, String> contents() throws IOException {
        var contents = new TreeMap<String, String>();
        try (var files = Files.walk(run.path())) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(
                        run.path().relativize(file).toString(),
                        new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    private static Document xml(Path file) throws Exception {
        var factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        return factory.newDocumentBuilder().parse(file.toFile());
    }
}
