package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import aeterna.chaos.model.Problem;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The start fails on a manifest, which is read before Docker is used. */
class FailedStartTest {
    private RunRequest request;

    @ChaosScenario
    static final class First {
        @Test
        void one(Session session) {}

        @Test
        void two(Session session) {}
    }

    @ChaosScenario
    static final class Second {
        @Test
        void three(Session session) {}

        @Test
        void four(Session session) {}
    }

    @BeforeEach
    void stack(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("web.yaml"), "kind: [");
        var stack = Files.writeString(directory.resolve("stack.yaml"), """
            stack: web
            deploy: [web.yaml]
            clients: {web: {http: "web:80/"}}
            promises: {recoveryTime: 9s, redundancyTime: 1m}
            """);
        var properties = new Properties();
        properties.putAll(
                Map.of("chaos.stack", stack.toString(), "chaos.dryRun", "true", "chaos.testbed", "none-such"));
        request = RunProperties.request(properties, List.of());
    }

    private static List<ClassSelector> scenarios() {
        return List.of(selectClass(First.class), selectClass(Second.class));
    }

    private static String printed(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString().strip();
    }

    @Test
    void aBuildShowsTheReasonAndTheRemedyOnceAndSkipsNothing() {
        var problem = catchThrowableOfType(Problem.class, () -> ScenarioRun.of(request, scenarios()));
        assertThat(problem).hasMessageContaining("web.yaml");
        var listener = new SummaryGeneratingListener();

        try (var junit = LauncherFactory.openSession()) {
            junit.getStore().put(Namespace.create(ScenarioRun.class.getName()), RunRequest.class, request);
            junit.getLauncher()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(scenarios())
                                    .build(),
                            listener);
        }

        var summary = listener.getSummary();
        assertThat(summary.getFailures())
                .map(failure -> printed(failure.getException()))
                .map(text -> text.replaceFirst("^\\S+: ", ""))
                .containsExactly(
                        problem.getMessage() + "\n  " + problem.remedy(),
                        "not run: see the first error",
                        "not run: see the first error");
        assertThat(summary.getTestsSkippedCount() + summary.getTestsSucceededCount())
                .isZero();
    }
}
