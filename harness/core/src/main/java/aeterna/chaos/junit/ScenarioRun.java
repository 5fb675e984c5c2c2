package aeterna.chaos.junit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.run.Runner;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs scenarios through JUnit. The request and the result are passed through the store of JUnit's session, which
 * {@link ScenarioExtension} reads and writes.
 */
public final class ScenarioRun {
    private static final String STORE = ScenarioRun.class.getName();
    private static final String HANDED_OVER = "handed over";

    private ScenarioRun() {}

    /**
     * Runs the scenarios.
     *
     * @throws RuntimeException if a scenario could not be run. Verdicts are in the result, and never thrown
     */
    public static RunResult of(RunRequest request, List<? extends DiscoverySelector> scenarios) {
        var obstacles = new Obstacles();
        try (var junit = LauncherFactory.openSession()) {
            junit.getStore().put(Namespace.create(STORE), HANDED_OVER, true);
            execute(junit, request, scenarios, obstacles);
            if (!obstacles.found.isEmpty()) {
                throw obstacles.found.get(0);
            }
            return result(junit)
                    .orElseThrow(
                            () -> new Problem("the run recorded no history", "Run the command again with --debug."));
        }
    }

    /** Runs one scenario with the runner of a trial, and throws its failure. No listener sees it, so reports do not count it as a test. */
    static void trial(RunRequest request, Session session, DiscoverySelector scenario, Runner runner) throws Throwable {
        var summary = new SummaryGeneratingListener();
        var config = LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .build();
        try (var junit = LauncherFactory.openSession(config)) {
            junit.getStore().put(Namespace.create(STORE), Session.class, session);
            junit.getStore().put(Namespace.create(STORE), Runner.class, runner);
            execute(junit, request, List.of(scenario), summary);
        }
        var failures = summary.getSummary().getFailures();
        if (!failures.isEmpty()) {
            throw failures.get(0).getException();
        }
    }

    private static void execute(
            LauncherSession junit,
            RunRequest request,
            List<? extends DiscoverySelector> scenarios,
            TestExecutionListener listener) {
        junit.getStore().put(Namespace.create(STORE), RunRequest.class, request);
        var discovery = LauncherDiscoveryRequestBuilder.request().selectors(scenarios);
        junit.getLauncher().execute(discovery.build(), listener);
    }

    /** The selected scenarios by name; none within a {@link #trial}. */
    static Map<String, PlannedScenarios.SelectedScenario> selection(ExtensionContext context) {
        return selected(store(context)).selection();
    }

    /** The run's result; empty before it ends, and if no scenario started. */
    static Optional<RunResult> result(LauncherSession junit) {
        return Optional.ofNullable(junit.getStore().get(Namespace.create(STORE), RunResult.class, RunResult.class));
    }

    /** The store with the request and the result. */
    static Store store(ExtensionContext context) {
        var namespace = ExtensionContext.Namespace.create(STORE);
        return JUnitVersion.HAS_SESSION_STORE
                ? context.getStore(StoreScope.LAUNCHER_SESSION, namespace)
                : context.getRoot().getStore(namespace);
    }

    /** The request that {@link #of} stored, or else the one from the {@code -Dchaos.…} properties. */
    static RunRequest request(ExtensionContext context) {
        var store = store(context);
        return store.getOrComputeIfAbsent(
                RunRequest.class,
                key -> {
                    var selected = selected(store);
                    return JUnitVersion.supported(
                            RunProperties.request(System.getProperties(), selected.planned(), selected.experiments()));
                },
                RunRequest.class);
    }

    /** Stores the result of the run. The caller of {@link #of} applies the gate itself; for any other run it is applied here. */
    static void finish(Store store, RunResult result) {
        store.put(RunResult.class, result);
        if (store.get(HANDED_OVER) == null) {
            new BuildGate(
                            store.get(RunRequest.class, RunRequest.class).trials(),
                            selected(store).experiments().keySet(),
                            RunProperties.narrowed(System.getProperties()))
                    .check(result);
        }
    }

    private static SelectedTests selected(Store store) {
        var none = new SelectedTests(List.of(), Map.of(), Map.of(), UsedComponents.WHOLE_STACK);
        return store.getOrDefault(SelectedTests.class, SelectedTests.class, none);
    }

    static UsedComponents used(ExtensionContext context) {
        return selected(store(context)).used();
    }

    /** Stores the usual durations and the components of the scenarios that JUnit is about to run. */
    static void plan(LauncherSession junit, SelectedTests selected) {
        junit.getStore().put(Namespace.create(STORE), SelectedTests.class, selected);
    }

    record SelectedTests(
            List<Duration> planned,
            Map<String, Duration> experiments,
            Map<String, PlannedScenarios.SelectedScenario> selection,
            UsedComponents used) {}

    /** Collects the errors that prevented scenarios from running. */
    static class Obstacles implements TestExecutionListener {
        final List<RuntimeException> found = new ArrayList<>();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().filter(thrown -> !isVerdict(thrown)).ifPresent(thrown -> found.add(reason(thrown)));
        }

        /** A VOID verdict may have a {@link Problem} as its cause, but it must not abort the report. */
        static boolean isVerdict(Throwable thrown) {
            return thrown instanceof Verdicts.NothingProven
                    || thrown instanceof AssertionError
                    // JUnit wraps what is thrown when the session closes.
                    || thrown.getCause() instanceof BuildGate.GateNotPassed;
        }

        /** The {@link Problem} among the causes, or else the root cause. */
        static RuntimeException reason(Throwable thrown) {
            var problem = thrown instanceof FailedStart.NotStarted notStarted
                    ? notStarted.problem()
                    : ExceptionUtils.throwableOfType(thrown, Problem.class);
            var root = problem != null ? problem : ExceptionUtils.getRootCause(thrown);
            return root instanceof RuntimeException defect ? defect : new IllegalStateException(root.toString(), root);
        }
    }
}
