package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.wiring.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.TestExecutionResult;

class ScenarioRunTest {
    private final ScenarioRun.Obstacles obstacles = new ScenarioRun.Obstacles();

    @Test
    void theProblemBehindAFailureIsTold() {
        var problem = new Problem("the port is taken", "Free it.");
        failed(new IllegalStateException("no parameter", new IllegalStateException(problem)));
        assertThat(obstacles.found).containsExactly(problem);
    }

    @Test
    void aDefectDoesNotPassForAScenarioThatWasRun() {
        var defect = new IllegalArgumentException("unforeseen");
        failed(new IllegalStateException("no parameter", defect));
        failed(new StackOverflowError());
        assertThat(obstacles.found).hasSize(2).first().isSameAs(defect);
    }

    @Test
    void aVerdictIsNoProblem() {
        failed(new AssertionError("BROKEN", new Problem("the engine is gone", "Start it.")));
        obstacles.executionFinished(null, TestExecutionResult.successful());
        assertThat(obstacles.found).isEmpty();
    }

    private void failed(Throwable thrown) {
        obstacles.executionFinished(null, TestExecutionResult.failed(thrown));
    }

    private static final History HELD =
            new History(List.of(Histories.began(), new Entry.Judged(9, Verdict.HELD, "because")));

    /** Stands for a scenario: takes the request, and leaves a result. */
    static final class Handover implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            var request = ScenarioRun.request(context);
            ScenarioRun.store(context)
                    .put(RunResult.class, new RunResult(new RunDirectory(request.home()), List.of(HELD)));
        }
    }

    @ExtendWith(Handover.class)
    static final class LeavesAResult {
        @Test
        void isRun() {}
    }

    static final class LeavesNone {
        @Test
        void isRun() {}
    }

    @Test
    void theRequestGoesThroughJUnitAndTheResultComesBack() {
        var request = RunProperties.request(new Properties(), List.of());
        var result = ScenarioRun.of(request, List.of(selectClass(LeavesAResult.class)));
        assertThat(result.folder().path()).isSameAs(request.home());
        assertThat(result.exitCode()).isZero();
        assertThatThrownBy(() -> ScenarioRun.of(request, List.of(selectClass(LeavesNone.class))))
                .isInstanceOf(Problem.class)
                .hasMessage("the run recorded no history");
    }

    /** Leaves the components that the run would leave out in the result's path. */
    static final class TellsComponents implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            var whole = ScenarioRun.request(context);
            var request = whole.using(ScenarioRun.used(context).ids().orElseThrow(), ScenarioExtension.plan(whole));
            var leftOut =
                    String.join("+", new TreeSet<>(request.stack().profile().leftOut()));
            ScenarioRun.store(context)
                    .put(RunResult.class, new RunResult(new RunDirectory(Path.of(leftOut)), List.of(HELD)));
        }
    }

    @ChaosScenario
    @Uses("api")
    @ExtendWith(TellsComponents.class)
    static final class Declares {
        @Test
        void usesTheApi() {}

        @Test
        @Uses("opal")
        void usesOpal() {}
    }

    @Test
    void aFaultWithoutATargetIsRefusedBeforeASessionOpens() {
        assertThatThrownBy(() ->
                        everyFault(Map.of("chaos.stack", "examples/website/stack.yaml", "chaos.faults", "fill-volume")))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("the fault fill-volume is not available");
    }

    @Test
    void theFaultsOfTheBuiltInStackNeedThreeZones() {
        assertThatThrownBy(() -> everyFault(Map.of("chaos.topology", "two-zones")))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("EveryFault needs the topology three-zones");
    }

    /** A dry run on a testbed that does not exist: if the refusal is missing, nothing is created. */
    private static void everyFault(Map<String, String> options) {
        var properties = new Properties();
        properties.putAll(Map.of("chaos.dryRun", "true", "chaos.testbed", "none-such"));
        properties.putAll(options);
        ScenarioRun.of(RunProperties.request(properties, List.of()), List.of(selectClass(EveryFault.class)));
    }

    @Test
    void theComponentsOfTheSelectionAreKnownBeforeTheFirstScenario() {
        var result = ScenarioRun.of(
                RunProperties.request(new Properties(), List.of()), List.of(selectClass(Declares.class)));

        assertThat(result.folder().path()).hasToString("cache+monitoring+qdrant");
    }
}
