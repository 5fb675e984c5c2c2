package aeterna.chaos.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.Healing;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.junit.OnTestbed;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.planted.Sabotaged.How;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.AttemptRunner;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every kind of witness on the real cluster: an act that did nothing, one that reached half a zone and one that reached
 * another zone, node or pod are told from one that landed. Two small pods are the victims, so that any testbed will do.
 */
@OnTestbed
class SabotageIT {
    /** When to stop looking for what never comes; a look takes half a second at most. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Duration RETURNS = Duration.ofSeconds(90);

    /** Made of others, or of what this testbed cannot do. */
    private static final Set<String> WITHOUT_WITNESS = Set.of("together", "in-sequence", "repeatedly");

    private static final List<String> OF_ZONES = List.of("freeze-zone", "isolate-zone", "power-off-zone");

    private static final List<String> OF_ONE = List.of(
            "kill-pod-gracefully",
            "kill-pod-abruptly",
            "kill-container",
            "freeze-pod",
            "freeze-process",
            "power-off-node",
            "freeze-node",
            "pause-node",
            "isolate-node",
            "stress-cpu",
            "stress-memory");

    private static final Set<String> FINISHED = Set.of("Succeeded", "Failed");

    private final Timekeeper time = Timekeeper.system();
    private Testbed testbed;

    @TempDir
    Path folder;

    @AfterEach
    void nothingIsLeft() {
        testbed.cluster().deleteNamespace(Victims.NAMESPACE);
    }

    @TestFactory
    Stream<DynamicTest> anActThatDoesNothingIsVoid(Testbed given, Map<String, Image> images) {
        start(given, images);
        var kinds = oneOfEachWitness();
        assertThat(kinds).hasSizeGreaterThan(12);
        return kinds.stream()
                .map(kind -> dynamicTest(kind + " that does nothing", () -> {
                    var result = run(kind, How.NOTHING);
                    assertThat(whyVoid(result))
                            .containsAnyOf("did not take effect", "could not inject", "still not injected");
                    assertThat(result.history().all(Entry.Sighted.class))
                            .allMatch(look -> look.sighting().seen() == Extent.NOTHING);
                }));
    }

    @TestFactory
    Stream<DynamicTest> halfAZoneIsVoid(Testbed given, Map<String, Image> images) {
        start(given, images);
        return OF_ZONES.stream()
                .map(kind -> dynamicTest(kind + " that reaches half of it", () -> {
                    assertThat(whyVoid(run(kind, How.PARTLY))).startsWith("the fault did not take effect: PARTLY");
                }));
    }

    @TestFactory
    Stream<DynamicTest> anotherZoneIsVoid(Testbed given, Map<String, Image> images) {
        start(given, images);
        return OF_ZONES.stream()
                .map(kind -> dynamicTest(kind + " that reaches another", () -> {
                    assertThat(whyVoid(run(kind, How.ELSEWHERE))).startsWith("the fault hit the wrong target");
                }));
    }

    @TestFactory
    Stream<DynamicTest> anotherPodOrNodeIsVoid(Testbed given, Map<String, Image> images) {
        start(given, images);
        return OF_ONE.stream()
                .map(kind -> dynamicTest(kind + " that reaches another", () -> {
                    assertThat(whyVoid(run(kind, How.ELSEWHERE)))
                            .containsAnyOf(
                                    "the fault hit the wrong target", "did not take effect", "has no controller for");
                }));
    }

    private static String whyVoid(Result result) {
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
        return result.because();
    }

    private void start(Testbed given, Map<String, Image> images) {
        testbed = given;
        Victims.start(given, images, time);
    }

    private static Collection<String> oneOfEachWitness() {
        var kinds = new LinkedHashMap<String, String>();
        for (var kind : FaultCatalog.named("")) {
            if (!WITHOUT_WITNESS.contains(kind)) {
                kinds.put(FaultCatalog.descriptor(kind).witness(), kind);
            }
        }
        return kinds.values();
    }

    private Result run(String kind, How how) {
        var sabotaged = Sabotaged.testbed(testbed, how);
        var fault = Victims.aims(sabotaged).fault(kind);
        var experiment = Experiment.that("sabotage is seen")
                .steadyWhen(SteadyCheck.named("nothing is asked", () -> new SteadyCheck.Look(true, "")))
                .under(idly())
                .promise(Promises.servedAgainWithin(Duration.ofSeconds(30)))
                .timeout(TIMEOUT)
                .linger(Duration.ZERO)
                .judgedBy(JudgeSettings.DEFAULT.withBaseline(Duration.ZERO))
                .warmUp(1);
        experiment = fault instanceof HeldFault held
                ? experiment.inject(held.holdFor(TIMEOUT))
                : experiment.inject((OneShotFault) fault);
        try (var histories = HistoryFile.open(folder.resolve(kind + "-" + how + ".jsonl"))) {
            var setting = new Setting(
                    "sabotage",
                    kind,
                    Trial.ONLY,
                    1,
                    testbed.provider(),
                    testbed.topology().name(),
                    "",
                    new TreeMap<>(),
                    Expectation.held(),
                    List.of());
            return new AttemptRunner(
                            sabotaged,
                            time,
                            new Journal(folder.resolve("journal.jsonl"), time),
                            histories,
                            Progress.none())
                    .run(experiment, new AttemptContext(setting, List.of(), List.of(), folder));
        } finally {
            // The way back leads to where the act was meant to go, and not to where sabotage took it.
            Healing.of(testbed.machines()).heal();
            // Nothing was done at all, or a zone was away for a moment.
            assertThat(how == How.NOTHING || time.eventually(RETURNS, this::allReady))
                    .as("every node and every pod is ready again, those of a stack too")
                    .isTrue();
        }
    }

    private boolean allReady() {
        // After a short power-off, Kubernetes still reports pods as Ready that have not started again. This throws for
        // them.
        testbed.verifyIdentity();
        return testbed.cluster().nodes().stream().allMatch(NodeStatus::ready)
                && testbed.cluster().pods().stream()
                        .filter(pod -> !FINISHED.contains(pod.phase()))
                        .allMatch(PodStatus::ready);
    }

    private static OpenLoop idly() {
        var client = new Client(
                "idle", Op.Kind.READ, Op.Connection.REUSED, Duration.ofMillis(200), Duration.ofSeconds(1), 1);
        return new OpenLoop(
                client, () -> (key, deadline) -> Connector.Answer.ok().now(), Reader.none());
    }
}
