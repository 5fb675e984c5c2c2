package aeterna.chaos.junit;

import aeterna.chaos.time.DurationText;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.IterationSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Passes the number and duration of the selected scenarios, and the components that they use, from JUnit's test plan to the run. JUnit
 * finds this listener through its service file.
 */
public final class PlannedScenarios
        implements LauncherSessionListener, LauncherDiscoveryListener, TestExecutionListener {
    private List<IterationSelector> cases = List.of();
    private Consumer<TestPlan> tell = plan -> {};

    @Override
    public void launcherSessionOpened(LauncherSession junit) {
        if (!JUnitVersion.HAS_SESSION_STORE) {
            return;
        }
        tell = plan -> ScenarioRun.plan(
                junit,
                new ScenarioRun.SelectedTests(
                        planned(plan), experiments(plan), selection(plan), UsedComponents.of(plan)));
        junit.getLauncher().registerLauncherDiscoveryListeners(this);
        junit.getLauncher().registerTestExecutionListeners(this, new ShardAbort(junit));
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        tell.accept(plan);
    }

    /** A test plan does not show which cases of a method are selected. */
    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        cases = request.getSelectorsByType(IterationSelector.class);
    }

    /** One experiment, and the selector that runs it alone. */
    record SelectedScenario(Duration usually, DiscoverySelector selector) {}

    private Map<String, SelectedScenario> selection(TestPlan plan) {
        var selection = new LinkedHashMap<String, SelectedScenario>();
        methods(plan).forEach(source -> {
            var method = source.getJavaMethod();
            var whole = DiscoverySelectors.selectMethod(source.getJavaClass(), method);
            var names = names(source.getJavaClass(), method);
            var chosen = cases.stream()
                    .filter(some -> some.getParentSelector() instanceof MethodSelector parent
                            && parent.getJavaMethod().equals(method))
                    .flatMap(some -> some.getIterationIndices().stream())
                    .toList();
            usually(source).forEach((name, time) -> {
                var index = names.indexOf(name);
                if (Catalogue.cases(method).isEmpty()) {
                    selection.put(name, new SelectedScenario(time, whole));
                } else if (chosen.isEmpty() || chosen.contains(index)) {
                    selection.put(name, new SelectedScenario(time, DiscoverySelectors.selectIteration(whole, index)));
                }
            });
        });
        return selection;
    }

    /** How long each of the plan's scenarios usually takes; empty when there are none. */
    static List<Duration> planned(TestPlan plan) {
        return methods(plan)
                .flatMap(source -> usually(source).values().stream())
                .toList();
    }

    /** The same by name, without the test factories: they split their experiments themselves. */
    static Map<String, Duration> experiments(TestPlan plan) {
        var experiments = new TreeMap<String, Duration>();
        methods(plan)
                .filter(source -> !AnnotationSupport.isAnnotated(source.getJavaMethod(), TestFactory.class))
                .forEach(source -> experiments.putAll(usually(source)));
        return experiments;
    }

    static Stream<MethodSource> methods(TestPlan plan) {
        return plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .flatMap(test -> test.getSource().stream())
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast);
    }

    private static Map<String, Duration> usually(MethodSource source) {
        var usually = new LinkedHashMap<String, Duration>();
        AnnotationSupport.findAnnotation(source.getJavaClass(), ChaosScenario.class)
                .map(ChaosScenario::usually)
                .filter(time -> !time.isEmpty())
                .map(DurationText::parse)
                .ifPresent(time ->
                        names(source.getJavaClass(), source.getJavaMethod()).forEach(name -> usually.put(name, time)));
        return usually;
    }

    /** The names of a method's experiments: one for each case. */
    static List<String> names(Class<?> scenario, Method experiment) {
        var name = scenario.getSimpleName() + "." + experiment.getName();
        return AnnotationSupport.findAnnotation(experiment, EachOf.class)
                .map(each -> Stream.of(each.value())
                        .map(one -> name + "[" + one + "]")
                        .toList())
                .orElse(List.of(name));
    }
}
