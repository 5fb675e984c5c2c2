package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.Reports;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The gate of a run that JUnit starts from properties, as under Maven. */
class BuildGateTest {
    @TempDir
    private Path folder;

    /** Stands for a session: ends a stored run when JUnit closes the root context. */
    static final class EndsStoredRun implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            var folder = Path.of(context.getConfigurationParameter("directory").orElseThrow());
            var properties = new Properties();
            properties.setProperty("chaos.stack", "examples/feeds/stack.yaml");
            properties.setProperty(
                    "chaos.baseline", folder.resolve("baseline.json").toString());
            var store = ScenarioRun.store(context);
            store.put(RunRequest.class, RunProperties.request(properties, List.of()));
            var run = new Reports(folder).find("now");
            AutoCloseable session =
                    () -> ScenarioRun.finish(store, new RunResult(run, HistoryFile.read(run.history())));
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put("session", session);
        }
    }

    @ExtendWith(EndsStoredRun.class)
    static final class Passes {
        @Test
        void isRun() {}
    }

    @ParameterizedTest
    @CsvSource({"14000, 0", "22000, 1"})
    void aSlowdownFailsTheBuildWithoutAbortingTheShard(long millis, int failures) throws IOException {
        var before = new JudgedTrials("before", "A.a").recovered(13_000, 14_000, 15_000);
        Files.writeString(
                folder.resolve("baseline.json"), Baseline.of(before.histories()).json());
        var history =
                new JudgedTrials("now", "A.a").recovered(millis).histories().get(0);
        try (var file = HistoryFile.open(new Reports(folder).begin("now").history());
                var recording = file.begin(history.began())) {
            history.entries().stream().skip(1).forEach(recording::record);
        }
        var summary = new SummaryGeneratingListener();
        var obstacles = new ScenarioRun.Obstacles();
        try (var junit = LauncherFactory.openSession()) {
            junit.getLauncher()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Passes.class))
                                    .configurationParameter("directory", folder.toString())
                                    .build(),
                            summary,
                            obstacles);
        }
        assertThat(obstacles.found).isEmpty();
        assertThat(summary.getSummary().getFailures()).hasSize(failures);
    }

    @Test
    void thePropertySwitchesTheGateOnAndATypoIsRefused() {
        var properties = new Properties();
        properties.setProperty("chaos.stack", "examples/feeds/stack.yaml");
        assertThat(RunProperties.request(properties, List.of()).trials().gate()).isEmpty();
        properties.setProperty("chaos.gate", "true");
        var trials = RunProperties.request(properties, List.of()).trials();
        assertThat(trials.gate()).isPresent();
        assertThat(trials.budget()).isPresent();
        properties.setProperty("chaos.gate", "yes");
        assertThatThrownBy(() -> RunProperties.request(properties, List.of())).isInstanceOf(Problem.class);
    }
}
