package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.ServiceLevels.Latency;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.SampleRun;
import aeterna.chaos.report.Summary;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.report.output.JUnitXml;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Service levels and conditions in every output. */
class ServiceReportTest {
    private static final long SECOND = 1_000_000_000L;
    private static final BlastRadius NODE = BlastRadius.of(List.of(), List.of("node-1"), List.of("zone-a"));
    private static final BlastRadius POD = BlastRadius.of(List.of("shop/web-1"), List.of(), List.of());
    private static final String TIMERS =
            "tuned timers: Kubernetes defaults add 40 s to node failure detection and 320 s to pod eviction";
    private static final String CAVEAT = "client db: proves <connections> only";
    private static final String CONDITIONS =
            "node timers: tuned; substitutes: node image; adapted for the testbed: StorageClass gp3; offline flavour: web";

    @TempDir
    private Path folder;

    /** Its only finding is of a check that was not promised. */
    private static History history(BlastRadius hit, String... sparedMounts) {
        var conditions = new ExperimentConditions(
                        "tuned",
                        Duration.ofSeconds(40),
                        Duration.ofSeconds(320),
                        List.of("node image"),
                        "shop/stack.yaml",
                        "")
                .withAdaptations(List.of("StorageClass gp3"), List.of("gp3"));
        var setting = new Setting(
                "run",
                "shop.power-off-node",
                Trial.ONLY,
                7,
                "k3s",
                "three-zones",
                "shop",
                new TreeMap<>(Map.of("web", "offline")),
                Expectation.held(),
                List.of(),
                "",
                conditions,
                List.of(),
                "");
        var second = Duration.ofSeconds(1);
        var client = new Client(
                "db",
                Op.Kind.READ,
                Op.Connection.NEW,
                second,
                second,
                2,
                "",
                "",
                second,
                "proves <connections> only",
                "",
                Optional.empty(),
                ClientOrigin.of("db"),
                "client db",
                false);
        var levels = new ServiceLevels(
                2 * SECOND,
                12 * SECOND,
                57 * SECOND,
                Duration.ofMillis(44_500),
                false,
                Duration.ofSeconds(31),
                9000,
                1,
                new Latency(100, Duration.ofNanos(412_345), Duration.ofMillis(20)),
                new Latency(50, Duration.ofMillis(3), Duration.ofMillis(1200)),
                new Latency(0, Duration.ZERO, Duration.ZERO));
        return SampleRun.as(
                setting,
                new History(List.of(
                        Histories.began(),
                        new Entry.ClientBegan(SECOND, client),
                        new Entry.Injecting(12 * SECOND, new Injected(hit, List.of(), List.of(sparedMounts))),
                        new RunEvent.ActedAgain(20 * SECOND),
                        new RunEvent.WatchLost(21 * SECOND, RunEvent.WatchLost.PODS, "<reset>"),
                        new RunEvent.WatchResumed(22 * SECOND, RunEvent.WatchLost.PODS),
                        new RunEvent.FaultStuck(23 * SECOND, "no pod is Ready"),
                        new RunEvent.ServiceMeasured(58 * SECOND, levels),
                        new Finding(
                                "healthy at the end",
                                Verdict.BROKEN,
                                Optional.empty(),
                                Optional.empty(),
                                Duration.ZERO,
                                "web is not Ready",
                                List.of(),
                                "healthyAtEnd",
                                Reason.UNHEALTHY),
                        new Entry.Judged(59 * SECOND, Verdict.BROKEN, "web is not Ready", Reason.UNHEALTHY))));
    }

    private String page(History history) throws IOException {
        return Page.of(new Report(new RunDirectory(folder), List.of(history), List.of()));
    }

    @Test
    void thePageBeginsWithTheFigures() throws IOException {
        assertThat(page(history(NODE)))
                .containsSubsequence(
                        "Recovery time",
                        "&gt; 44.5 s",
                        "not recovered",
                        "Total downtime",
                        "31 s",
                        "0.0111 %",
                        "1 of 9000",
                        "Observed for",
                        "45 s",
                        "baseline of 10 s",
                        "p50",
                        "0.412 ms",
                        "3 ms",
                        "–",
                        "p99",
                        "20 ms",
                        "1.2 s",
                        "–",
                        "class=\"promises\"",
                        "healthyAtEnd",
                        "unhealthy",
                        "recovery time at most 30 s",
                        "not evaluated",
                        "class=\"clients\"",
                        "proves &lt;connections&gt; only")
                .doesNotContain("<connections>", "<reset>");
        assertThat(page(SampleRun.held())).doesNotContain("Recovery time");
    }

    @Test
    void theTimelineHasTheWindowsAndTheEventsThatBearOnTheVerdict() {
        var history = history(NODE);
        assertThat(Timeline.of(history, 150).orElseThrow().windows())
                .containsExactly(
                        new Timeline.NamedSpan(-10, 0, "baseline", "baseline, 10 s"),
                        new Timeline.NamedSpan(0, 45, "observation", "observation, 45 s"));
        assertThat(TimelineEvent.atMost(3, TimelineEvent.of(history)).map(TimelineEvent::what))
                .endsWith("injected again", "lost: <reset>", "resumed", "stuck: no pod is Ready");
    }

    @Test
    void conditionsStandBesideTheVerdict() throws IOException {
        var histories = List.of(history(NODE));
        assertThat(page(histories.get(0))).contains(": web is not Ready.", TIMERS, "client db: ", CONDITIONS);
        assertThat(Printed.of(histories))
                .containsPattern("BROKEN +power-off-node .* tuned timers \\(stock \\+40 s\\) · see \\[1]")
                .contains(
                        "[1] client db: proves <connections>", "40 s to node failure detection and 320 s to eviction");
        assertThat(new JUnitXml(histories, List.of(), List.of(), Optional.empty()).text())
                .contains(
                        ": web is not Ready. Cause unknown. The fault was: break the fake. [" + TIMERS,
                        "verdict: BROKEN: ",
                        CONDITIONS);
    }

    @Test
    void aDrainDependsOnNodeTimersOnlyIfANodeFailsToo() {
        var drain = new Undo.Uncordon(NODE.nodes());

        assertThat(notesOfNodeFault(List.of(), drain)).containsExactly(CAVEAT);
        assertThat(notesOfNodeFault(List.of(), drain, new Undo.PowerOn(NODE.nodes())))
                .containsExactly(TIMERS, CAVEAT);
    }

    @Test
    void aTrafficRuleDependsOnNodeTimersOnlyIfAPodOfItsNodesStopsBeingReady() {
        var rule = new Undo.ClearTraffic("tag");
        var late = Duration.ofHours(1).toNanos();
        var onNode = new Entry.PodSeen(
                late, "shop/kv-0", "0", 0, "StatefulSet/kv", NODE.nodes().first(), false, false);
        var elsewhere = new Entry.PodSeen(late, "shop/kv-1", "1", 0, "StatefulSet/kv", "elsewhere", false, false);

        assertThat(notesOfNodeFault(List.of(elsewhere), rule)).containsExactly(CAVEAT);
        assertThat(notesOfNodeFault(List.of(onNode), rule)).containsExactly(TIMERS, CAVEAT);
    }

    private static List<String> notesOfNodeFault(List<Entry> events, Undo... rollback) {
        var entries = new ArrayList<>(history(NODE).entries());
        entries.addAll(events);
        entries.replaceAll(entry -> entry instanceof Entry.Injecting act
                ? new Entry.Injecting(act.at(), new Injected(NODE, List.of(rollback)))
                : entry);
        return VerdictConditions.notes(new History(entries));
    }

    @Test
    void aPodKillDoesNotDependOnNodeTimers() {
        assertThat(VerdictConditions.notes(history(POD))).containsExactly(CAVEAT);
    }

    @Test
    void theMountsOfOtherStacksAreLeftOut() {
        var entries =
                new ArrayList<>(history(POD, "shop/kv-0:/a", "earlier/web-0:/b").entries());
        entries.add(new Entry.PodSeen(0, "shop/kv-0", "uid", 0, "StatefulSet/kv", "node-1", true, false));

        assertThat(VerdictConditions.notes(new History(entries)))
                .containsExactly("durability not tested for emptyDir or hostPath mounts at /a", CAVEAT);
    }

    @Test
    void theVerdictNamesTheMountsThatAPowerCutSpares() {
        var note = "durability not tested for emptyDir or hostPath mounts at /a";
        assertThat(VerdictConditions.notes(history(NODE, "kv-0:/a", "kv-1:/a"))).containsExactly(note, TIMERS, CAVEAT);
        assertThat(VerdictConditions.notes(history(POD, "kv:/a", "kv:/b", "kv:/c", "kv:/d", "kv:/e", "kv:/f")))
                .containsExactly(note + ", /b, /c, /d, /e and 1 more", CAVEAT);
    }

    @Test
    void theSummaryHasFiguresIdsAndConditions() {
        var json = JsonMapper.shared();
        var scenario = json.readTree(Summary.of(List.of(history(NODE))).json()).at("/scenarios/0");
        assertThat(scenario.get("service"))
                .isEqualTo(scenario.at("/trials/0/service"))
                .isEqualTo(json.readTree("""
                    {"recovery_time_ms": 44500, "recovered": false, "total_downtime_ms": 31000, "requests": 9000, "failed": 1,
                     "failed_share": 1.1111111111111112E-4, "baseline_ms": 10000, "observed_ms": 45000,
                     "latency_before": {"answers": 100, "p50_ms": 0.412, "p99_ms": 20.0},
                     "latency_during": {"answers": 50, "p50_ms": 3.0, "p99_ms": 1200.0},
                     "latency_after": {"answers": 0, "p50_ms": null, "p99_ms": null}}
                    """));
        assertThat(scenario.get("conditions")).isEqualTo(json.readTree("""
            {"node_timers": "tuned", "stock_detection_adds_ms": 40000, "stock_eviction_adds_ms": 320000, "flavours": {"web": "offline"},
             "images": {}, "substitutes": ["node image"], "adaptations": ["StorageClass gp3"], "deployed": [], "left_out": [],
             "stack_file": "shop/stack.yaml", "context": null, "notes": ["%s", "%s"], "host": null, "release": null, "rate_percent": 100,
                "fitted_percent": 100}
            """.formatted(TIMERS, CAVEAT)));
        assertThat(scenario.get("promises").findValuesAsString("id")).containsExactly("healthyAtEnd", "recoveryTime");
        assertThat(scenario.get("promises").findValuesAsString("reason")).containsExactly("unhealthy", "no-evidence");
    }
}
