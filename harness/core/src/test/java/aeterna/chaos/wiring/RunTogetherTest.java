package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.report.Reports;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.TopologyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What makes the parts of a run one run. */
class RunTogetherTest {
    @TempDir
    private Path folder;

    private RunRequest request(Reports reports, String topology, String profile, String into) {
        var shape = new TopologyFile(Path.of("kind-config")).read("two-zones");
        return new RunRequest(
                folder,
                new TestbedRequest(
                        "t",
                        new Topology(topology, shape.apiPort(), shape.nodes(), shape.ports()),
                        new NodeTimers("tuned", Map.of(), Map.of(), Map.of()),
                        "k3s"),
                ImageMode.OFFLINE,
                new StackRequest(
                        new Profile(profile, new TreeMap<>()), FlavourChoice.none(), Duration.ofMinutes(1), false),
                new TrialRequest(OptionalLong.empty(), 3, false, Optional.empty(), false),
                ReportRequest.of(reports, into, ""),
                List.of(),
                List.of());
    }

    private static TrialRequest trials(int number) {
        return new TrialRequest(OptionalLong.empty(), number, false, Optional.empty(), false);
    }

    /** A run of two scenarios, of which the second was VOID. */
    private Reports earlierPart() {
        var reports = new Reports(folder);
        try (var file = HistoryFile.open(reports.begin("run-1").history())) {
            record(file, "A.a", Verdict.HELD);
            record(file, "B.b", Verdict.VOID);
        }
        return reports;
    }

    private static void record(HistoryFile file, String scenario, Verdict verdict) {
        try (var recording = file.begin(Histories.began(scenario, new Trial(2, 2, 1), Expectation.held()))) {
            recording.record(new Entry.Judged(9, verdict, "because"));
        }
    }

    @Test
    void healingSoSoonThatThePromiseIsKeptByTheHealingIsRefused() {
        assertThat(TrialRequest.healAfter("")).isEmpty();
        assertThat(TrialRequest.healAfter("60s")).contains(Duration.ofMinutes(1));
        assertThatThrownBy(() -> TrialRequest.healAfter("59s"))
                .isInstanceOf(Problem.class)
                .hasMessage(
                        "--heal-after 59s is too short: removing the fault that early could hide a missed recovery time");
    }

    @Test
    void autoTrialsGoOnWithAnEarlierPartUntilTheGateOrTheSeriesIsDecided() {
        var parts = ResumedRun.of(request(earlierPart(), "two-nodes", "recommended", "run-1"), "new");
        var budget = TrialRequest.budget("auto", "");
        assertThat(budget).contains(Duration.ofMinutes(45));
        var alone = new TrialRequest(OptionalLong.empty(), 1, true, Optional.empty(), false, budget, Optional.empty());
        assertThat(alone.after(parts.attempts("B.b")).trials())
                .containsExactly(new Trial(1, Trial.OPEN_ENDED, 1), new Trial(2, Trial.OPEN_ENDED, 2));

        var held = List.of(new History(List.of(Histories.began(), new Entry.Judged(9, Verdict.HELD, "because"))));
        var gate = Optional.of(new GatePolicy(Baseline.of(held)));
        var gated = new TrialRequest(OptionalLong.empty(), 1, true, Optional.empty(), false, budget, gate);
        assertThat(alone.after(held).complete()).isFalse();
        assertThat(gated.after(held).complete())
                .as("there is no time to compare")
                .isTrue();
    }

    @Test
    void aBudgetIsRefusedForAFixedNumberOfTrials() {
        assertThat(TrialRequest.budget("5", "")).isEmpty();
        assertThat(TrialRequest.budget("auto", "10m")).contains(Duration.ofMinutes(10));
        assertThatThrownBy(() -> TrialRequest.budget("5", "10m"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("no effect");
    }

    @Test
    void aLaterPartRunsWhatIsMissingByTheSameSeed() {
        var parts = ResumedRun.of(request(earlierPart(), "two-nodes", "recommended", "run-1"), "new");
        assertThat(parts.folder().name()).isEqualTo("run-1");
        // The seed of its second trial is 7.
        assertThat(parts.seed()).hasValue(6);
        assertThat(trials(3).after(parts.attempts("A.a")).trials())
                .containsExactly(new Trial(1, 3, 1), new Trial(3, 3, 1));
        assertThat(trials(2).after(parts.attempts("B.b")).trials())
                .containsExactly(new Trial(1, 2, 1), new Trial(2, 2, 2));
        assertThat(trials(1).after(parts.attempts("C.c")).trials()).containsExactly(Trial.ONLY);
    }

    @Test
    void aPartAboutAnotherStackIsRefused() {
        var reports = earlierPart();
        assertThatThrownBy(() -> ResumedRun.of(request(reports, "two-zones", "recommended", "run-1"), "new"))
                .isInstanceOf(Problem.class)
                .hasMessage(
                        "the run run-1 cannot be resumed, because it used the topology two-nodes instead of two-zones");
        assertThatThrownBy(() -> ResumedRun.of(request(reports, "two-nodes", "as-documented", "run-1"), "new"))
                .hasMessageContaining("profile recommended");
        assertThatThrownBy(() -> ResumedRun.of(request(reports, "two-nodes", "recommended", "run-2"), "new"))
                .hasMessageContaining("there is no run 'run-2'");
    }

    @Test
    void withoutAnEarlierPartARunIsNew() {
        var parts = ResumedRun.of(request(earlierPart(), "two-zones", "recommended", ""), "new");
        assertThat(parts.folder().name()).isEqualTo("new");
        assertThat(parts.seed()).isEmpty();
        assertThat(trials(2).after(parts.attempts("A.a")).trials()).hasSize(2);
    }

    @Test
    void metricsAreSentAndThatTheyCannotBeIsSaid() throws IOException, InterruptedException {
        var file = Files.writeString(folder.resolve("metrics.prom"), "chaos_requests 7\n");
        assertThat(MetricsPush.to("")).isEmpty();
        assertThatThrownBy(() -> MetricsPush.to("pushgateway:9091")).isInstanceOf(Problem.class);
        String url;
        try (var server = new MockWebServer()) {
            server.start();
            server.enqueue(new MockResponse.Builder().code(202).build());
            server.enqueue(new MockResponse.Builder().code(400).build());
            url = server.url("/metrics/job/chaos").toString();
            assertThat(MetricsPush.to(url).orElseThrow().send(file)).isEmpty();
            var request = server.takeRequest();
            assertThat(request.getMethod()).isEqualTo("PUT");
            assertThat(request.getBody().utf8()).isEqualTo("chaos_requests 7\n");
            assertThat(MetricsPush.to(url).orElseThrow().send(file)).contains(url + " returned HTTP 400");
        }
        assertThat(MetricsPush.to(url).orElseThrow().send(file).orElseThrow()).startsWith(url + " is unreachable: ");
    }
}
