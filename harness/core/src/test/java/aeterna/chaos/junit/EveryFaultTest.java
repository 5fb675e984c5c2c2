package aeterna.chaos.junit;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.SlowdownTolerance;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.report.Reports;
import aeterna.chaos.run.Result;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.CustomRequest.ClusterRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.ShardRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Dry runs of a custom stack in an existing cluster. */
class EveryFaultTest {
    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    private Path stack;
    private Path kubeconfig;

    @BeforeEach
    void make() throws IOException {
        server.grantAll();
        server.namespaces.put("shop", Map.of("aeterna.chaos/allowed", "true"));
        server.deployment("shop", "web", 3);
        server.deployment("billing", "books", 3);
        kubeconfig = Files.writeString(folder.resolve("config"), server.kubeconfig("staging", "staging"));
        stack = Files.writeString(folder.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 30s, redundant again within: 3m}
            """);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private RunRequest request(boolean dry, ClusterRequest there, String... losses) {
        var home = Path.of("").toAbsolutePath();
        var wanted = StackRequest.own(stack, List.of(losses), Duration.ofMinutes(1), false)
                .in(there);
        return new RunRequest(
                home,
                ExistingCluster.request(
                        "staging", TestbedDefaults.request(home, wanted.profile(), "unused", "", "", line -> {})),
                ImageMode.OFFLINE,
                wanted,
                new TrialRequest(OptionalLong.of(7), 1, false, Optional.empty(), dry),
                ReportRequest.of(new Reports(folder.resolve("reports")), "", ""),
                List.of(),
                List.of());
    }

    private Session open(RunRequest request) {
        return Session.open(
                request,
                new FakePrograms(),
                Map.of("KUBECONFIG", kubeconfig.toString(), "XDG_CACHE_HOME", folder.toString()));
    }

    private RunResult look(String... losses) throws Throwable {
        return look(request(true, new ClusterRequest("staging", ""), losses));
    }

    private RunResult look(RunRequest request) throws Throwable {
        var session = open(request);
        try {
            for (var test : new EveryFault().isSeenAndUndone(session, request).toList()) {
                assertThatThrownBy(test.getExecutable()::execute).isInstanceOf(Verdicts.NothingProven.class);
            }
        } catch (Problem refused) {
            assertThatThrownBy(session::finish).hasMessageEndingWith("contains no experiments");
            throw refused;
        }
        return session.finish();
    }

    @Test
    void theVictimsAreNamedAndNothingIsTouched() throws Throwable {
        var histories = look().histories();
        assertThat(histories)
                .extracting(history -> history.began().setting().scenario())
                .containsExactly("shop.kill-pod-gracefully[web]", "shop.evict-node");
        assertThat(histories)
                .allSatisfy(history -> assertThat(history.first(Entry.Previewed.class)
                                .orElseThrow()
                                .hit()
                                .pods())
                        .isNotEmpty()
                        .allMatch(pod -> pod.startsWith("shop/web-")));
        assertThat(server.acts).isEmpty();
    }

    @Test
    void aStackOfAnotherTypeIsRefused() {
        var session = open(request(true, new ClusterRequest("staging", "")));
        assertThatThrownBy(() -> session.stack(OtherStack.class))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("OtherStack", "shop");
        assertThatThrownBy(session::finish).isInstanceOf(Problem.class);
    }

    @ParameterizedTest
    @CsvSource({"loss,loss", "packet-loss,loss[web]", "loss[web],packet-loss", "packet-loss[web],packet-loss[web]"})
    void packetLossKeepsItsStoredNameAndItsExpectationInEitherSpelling(String selected, String expected)
            throws Throwable {
        server.chaosMesh.installed = true;
        Files.writeString(stack, "expected: {'" + expected + "': 'BROKEN: no retries'}\n", APPEND);
        assertThat(look(selected).histories()).singleElement().satisfies(history -> {
            assertThat(history.began().setting().scenario()).isEqualTo("shop.loss[web]");
            assertThat(history.began().setting().expected()).hasToString("BROKEN: no retries");
        });
    }

    @Test
    void faultsAreSplitOnceTheyAreKnown() throws Throwable {
        var shards = new ArrayList<List<String>>();
        for (var index = 1; index <= 3; index++) {
            var request = request(true, new ClusterRequest("staging", ""))
                    .in(new ShardRequest(new Shard(index, 3), false, Map.of()));
            shards.add(look(request).histories().stream()
                    .map(history -> history.began().setting().scenario())
                    .toList());
        }
        assertThat(shards)
                .containsExactly(List.of("shop.evict-node"), List.of("shop.kill-pod-gracefully[web]"), List.of());
    }

    @Test
    void aShardRefusesAnExperimentThatWasNotSplit() {
        var session = open(request(true, new ClusterRequest("staging", ""))
                .in(new ShardRequest(new Shard(1, 2), false, Map.of())));
        assertThatThrownBy(() -> session.runner("shop.other"))
                .hasMessage("shop.other is not an experiment of shard 1/2");
        assertThatThrownBy(session::finish).hasMessageEndingWith("contains no experiments");
    }

    @Test
    void aBaselineThatCannotBeComparedIsRefusedBeforeAnyExperiment() {
        var usual = request(true, new ClusterRequest("staging", ""));
        var gate = new GatePolicy(new Baseline(List.of("run-1"), "k3s", "staging", "shop", new TreeMap<>()));
        var trials = new TrialRequest(
                OptionalLong.of(7), 1, false, Optional.empty(), true, Optional.empty(), Optional.of(gate));
        var gated = new RunRequest(
                usual.home(),
                usual.testbed(),
                usual.images(),
                usual.stack(),
                trials,
                usual.report(),
                List.of(),
                List.of());
        assertThatThrownBy(() -> open(gated))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("provider 'k3s'", "'existing'");
        assertThat(server.acts).isEmpty();
    }

    @Test
    void whatItsFileExpectsStandsInTheHistory() throws Throwable {
        Files.writeString(stack, "expected: {evict-node: 'BROKEN: two of three are on one node'}\n", APPEND);
        assertThat(look().histories())
                .extracting(history -> history.began().setting().expected().toString())
                .containsExactly("HELD", "BROKEN: two of three are on one node");
    }

    @Test
    void anExpectationOfWhatTheStackCannotLoseIsRefused() throws IOException {
        Files.writeString(stack, "expected: {kill-leader: 'BROKEN: nobody leads'}\n", APPEND);
        assertThatThrownBy(() -> look())
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("stack.yaml:4: ", "'kill-leader'");
    }

    @Test
    void nothingIsBegunWhileTheOwnersMonitoringObjects() {
        var alert = SteadyCheck.named("alert Down", () -> new SteadyCheck.Look(false, "fires"));
        var request = request(false, new ClusterRequest("staging", "probe:1", List.of(alert)));
        assertThatThrownBy(() -> open(request))
                .isInstanceOf(Problem.class)
                .hasMessage("a stop condition prevents the run:\n  alert Down: fires");
        assertThat(server.asked).isEmpty();
    }

    @Test
    void whatCannotBeTriedThereIsRefused() {
        for (var loss : List.of("power-off-zone", "bandwidth", "skew-clock")) {
            assertThatThrownBy(() -> look(loss))
                    .isInstanceOf(Problem.class)
                    .hasMessageStartingWith("the fault " + loss + " is not available: it needs ");
        }
    }

    /** Here there are no clients, on whose pods it could be tried. */
    @Test
    void nothingIsLostByChaosMeshBeforeItHasShownWhatItDoes() {
        server.chaosMesh.installed = true;
        var there = new ClusterRequest("staging", "probe:1");
        var session = open(request(true, there, "isolate-pod"));
        assertThatThrownBy(() -> new EveryFault().isSeenAndUndone(session, request(false, there, "isolate-pod")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("no fault is injected in the cluster of the context staging")
                .hasMessageContaining("cannot identify the Job of this run");
        assertThatThrownBy(session::finish).hasMessageEndingWith("contains no experiments");
        assertThat(server.acts).isEmpty();
    }

    @Test
    void whoWouldBeHitByChaosMeshIsNamedWithoutATrial() throws Throwable {
        server.chaosMesh.installed = true;
        assertThat(look("isolate-pod", "latency", "loss").histories())
                .hasSize(3)
                .allSatisfy(history -> assertThat(history.first(Entry.Previewed.class)
                                .orElseThrow()
                                .hit()
                                .pods())
                        .singleElement()
                        .asString()
                        .startsWith("shop/web-"));
        assertThat(server.acts).isEmpty();
    }

    private RunRequest gated(boolean dry) {
        var usual = request(dry, new ClusterRequest("staging", ""));
        var gate = new GatePolicy(Optional.empty(), false, SlowdownTolerance.DEFAULT);
        var trials = new TrialRequest(
                OptionalLong.of(7), 2, false, Optional.empty(), dry, Optional.empty(), Optional.of(gate));
        return new RunRequest(
                usual.home(),
                usual.testbed(),
                usual.images(),
                usual.stack(),
                trials,
                usual.report(),
                List.of(),
                List.of());
    }

    /** JUnit sees a real gated run, and the session only previews the faults. */
    @Test
    void gatedScenariosTakeTurnsAndEachIsReportedOnce() throws NoSuchMethodException {
        var session = open(gated(true));
        var summary = new SummaryGeneratingListener();
        var second = new Catalogue.Case(
                Brief.class.getDeclaredMethod("fails", String.class, Session.class, Runner.class), "b");
        try (var junit = LauncherFactory.openSession()) {
            var store = Namespace.create(ScenarioRun.class.getName());
            junit.getStore().put(store, RunRequest.class, gated(false));
            junit.getStore().put(store, Session.class, session);
            junit.getLauncher()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(Lengthy.class), second.selector())
                                    .build(),
                            summary);
        }

        assertThat(session.finish().histories())
                .extracting(history -> history.began().setting().scenario())
                .hasSize(4)
                .startsWith("Brief.fails[b]", "Lengthy.passes");
        assertThat(summary.getSummary().getTestsSucceededCount()).isOne();
        assertThat(summary.getSummary().getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException()).isInstanceOf(Verdicts.NothingProven.class));
    }

    private static Result preview(Session session, Runner runner) {
        var faults = session.plan().faults();
        return runner.run(faults.experiment(
                new FaultSelection(List.of(), false)
                        .on(faults, session.testbed())
                        .get(0),
                session.stack(ComponentStack.class)));
    }

    @ChaosScenario(usually = "5m")
    static final class Lengthy {
        @Test
        void passes(Session session, Runner runner) {
            var result = preview(session, runner);
            assertThat(result.history().judged().reason()).isEqualTo(Reason.DRY_RUN);
            // .ci/run looks for this text.
            assertThatThrownBy(() -> Verdicts.assertHeld(result)).hasMessageStartingWith("VOID: Dry run");
        }
    }

    @ChaosScenario(usually = "5s")
    static final class Brief {
        @EachOf({"a", "b"})
        void fails(String name, Session session, Runner runner) {
            assertThat(name).isEqualTo("b");
            Verdicts.assertHeld(preview(session, runner));
        }
    }

    abstract static class OtherStack extends ComponentStack {
        OtherStack(StackDefinition definition, StackSettings settings) {
            super(definition, settings);
        }
    }
}
