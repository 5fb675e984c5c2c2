package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.results.Shard;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** {@code -Dchaos.shard}, on scenarios that ask for no testbed. */
class ShardConditionTest {
    @TempDir
    private Path folder;

    @ChaosScenario(usually = "1m")
    static final class Quick {
        @EachOf({"a", "b", "c"})
        void each(String name) {
            assertThat(name).isNotEmpty();
        }
    }

    @ChaosScenario(usually = "2m")
    static final class Slow {
        @Test
        void once() {}
    }

    static final class Stopped {
        @Test
        void byAnError() {
            DurationText.parse("never");
        }
    }

    /** The tests that ran. */
    private List<String> run(String shard, Optional<RunResult> result, Class<?>... classes) {
        var properties = new Properties();
        properties.setProperty("chaos.stack", "examples/feeds/stack.yaml");
        properties.putAll(Map.of("chaos.shard", shard, "chaos.reports", folder.toString()));
        var ran = new ArrayList<String>();
        try (var junit = LauncherFactory.openSession()) {
            var plan = junit.getLauncher()
                    .discover(LauncherDiscoveryRequestBuilder.request()
                            .selectors(Stream.of(classes)
                                    .map(DiscoverySelectors::selectClass)
                                    .toList())
                            .build());
            var store = Namespace.create(ScenarioRun.class.getName());
            junit.getStore()
                    .put(
                            store,
                            RunRequest.class,
                            RunProperties.request(
                                    properties, PlannedScenarios.planned(plan), PlannedScenarios.experiments(plan)));
            result.ifPresent(given -> junit.getStore().put(store, RunResult.class, given));
            junit.getLauncher().execute(plan, new TestExecutionListener() {
                @Override
                public void executionFinished(TestIdentifier test, TestExecutionResult outcome) {
                    if (test.isTest() && outcome.getThrowable().isEmpty()) {
                        ran.add(test.getDisplayName());
                    }
                }
            });
        }
        return ran;
    }

    @Test
    void theCasesOfOneExperimentGoToDifferentShards() {
        assertThat(run("1/2", Optional.empty(), Quick.class, Slow.class)).containsExactlyInAnyOrder("once()", "c");
        assertThat(run("2/2", Optional.empty(), Quick.class, Slow.class)).containsExactly("a", "b");
        assertThat(run("", Optional.empty(), Quick.class, Slow.class)).hasSize(4);
    }

    @Test
    void anEmptyShardRunsNothingAndIsStoredAsFinished() {
        assertThat(run("5/5", Optional.empty(), Quick.class, Slow.class)).isEmpty();
        var stored = ShardFile.read(new Reports(folder).latest()).orElseThrow();
        assertThat(stored.finished()).isTrue();
        assertThat(stored.plan().selection())
                .containsExactly("Quick.each[a]", "Quick.each[b]", "Quick.each[c]", "Slow.once");
    }

    @Test
    void anErrorInAScenarioLeavesTheShardUnfinished() {
        var shard = new RunDirectory(folder);
        new ShardFile(new Shard(1, 1).split(Map.of("Slow.once", Duration.ofMinutes(2))), false, false, true, 1)
                .write(shard);
        var result = Optional.of(new RunResult(shard, List.of()));
        run("1/1", result, Slow.class);
        assertThat(ShardFile.read(shard).orElseThrow().finished()).isTrue();
        run("1/1", result, Slow.class, Stopped.class);
        assertThat(ShardFile.read(shard).orElseThrow().finished()).isFalse();
    }
}
