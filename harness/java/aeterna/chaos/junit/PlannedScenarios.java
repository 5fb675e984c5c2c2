package aeterna.chaos.junit;

import aeterna.chaos.time.DurationText;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Tells a run that Maven starts how many scenarios there will be; {@code ./chaos run} says so in its request. Tells every
 * run which components they use. JUnit finds it by its service file.
 */
public final class PlannedScenarios implements LauncherSessionListener, TestExecutionListener {
    private Consumer<TestPlan> tell = plan -> {};

    @Override
    public void launcherSessionOpened(LauncherSession junit) {
        tell = plan -> ScenarioRun.plan(junit, planned(plan), UsedComponents.of(plan));
        junit.getLauncher().registerTestExecutionListeners(this);
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        tell.accept(plan);
    }

    /** How long each of the plan's scenarios usually takes; empty when there are none. */
    static List<Duration> planned(TestPlan plan) {
        return methods(plan)
                .map(MethodSource::getJavaMethod)
                .flatMap(PlannedScenarios::usually)
                .map(DurationText::parse)
                .toList();
    }

    static Stream<MethodSource> methods(TestPlan plan) {
        return plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .flatMap(test -> test.getSource().stream())
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast);
    }

    private static Stream<String> usually(Method experiment) {
        var cases = AnnotationSupport.findAnnotation(experiment, EachOf.class)
                .map(each -> each.value().length)
                .orElse(1);
        return AnnotationSupport.findAnnotation(experiment.getDeclaringClass(), ChaosScenario.class).stream()
                .filter(scenario -> !scenario.usually().isEmpty())
                .flatMap(scenario -> Collections.nCopies(cases, scenario.usually()).stream());
    }
}
