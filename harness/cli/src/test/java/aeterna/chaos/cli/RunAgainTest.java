package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.fakes.Printed;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.wiring.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The command that a report prints, given to the real command line. */
class RunAgainTest {
    private static final Pattern SHELL_WORD = Pattern.compile("'([^']*)'|(\\S+)");

    @TempDir
    private Path folder;

    private static RunRequest again(
            String scenario, String provider, String topology, String profile, ExperimentConditions conditions) {
        var setting = new Setting(
                "run",
                scenario,
                Trial.ONLY,
                42,
                provider,
                topology,
                profile,
                new TreeMap<>(),
                Expectation.held(),
                List.of(),
                "",
                conditions,
                List.of(),
                "");
        var history = new History(List.of(
                new Entry.Began(0, Instant.EPOCH, setting, "it survives", "a fault", Hold.oneShot(), List.of()),
                new Entry.Judged(1, Verdict.BROKEN, "late")));
        var printed = Printed.of(List.of(history))
                .lines()
                .filter(line -> line.startsWith("  Rerun  ./chaos run "))
                .findFirst()
                .orElseThrow();
        var words = SHELL_WORD
                .matcher(printed)
                .results()
                .skip(3)
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .takeWhile(word -> !word.equals("#"));
        var command = new RunCommand(CliContext.ofProcess());
        new CommandLine(command).parseArgs(words.toArray(String[]::new));
        return command.request(List.of());
    }

    private static ExperimentConditions onTestbed(String timers, String file) {
        return new ExperimentConditions(timers, Duration.ZERO, Duration.ZERO, List.of(), file, "");
    }

    private RunRequest inExistingCluster(boolean stopConditions) throws IOException {
        var file = Files.writeString(
                folder.resolve("my stack.yaml"),
                Files.readString(Path.of("examples/website/stack.yaml")).replaceAll("(?m)^deploy:.*$", ""));
        var conditions = new ExperimentConditions(
                        "", Duration.ZERO, Duration.ZERO, List.of(), file.toString(), "admin@staging")
                .withProbes("registry/probe:1", stopConditions);
        return again("website.kill-pod[web]", "existing", "admin@staging", "website", conditions);
    }

    @Test
    void anExperimentOfASeparateFileNamesThatFile() throws IOException {
        var file = Files.writeString(folder.resolve("found.yaml"), "experiments: {one: {fault: control-plane-outage}}")
                .toString();
        var builtIn = again(
                "aeterna.one",
                "kind",
                "three-zones",
                "recommended",
                onTestbed("tuned", "").withExperiments(file));
        var custom = again(
                "website.one",
                "kind",
                "three-zones",
                "website",
                onTestbed("tuned", "examples/website/stack.yaml").withExperiments(file));

        assertThat(builtIn.stack().experiments()).isPresent();
        assertThat(List.of(builtIn, custom))
                .allSatisfy(
                        request -> assertThat(request.faultSelection().names()).containsExactly("one"));
        assertThat(custom.stack().own().orElseThrow().file().experiment("one")).isPresent();
    }

    @Test
    void aCustomStackIsNamedByItsFile() {
        var request = again(
                "website.kill-pod[web]",
                "kind",
                "two-zones",
                "website",
                onTestbed("stock", "examples/website/stack.yaml"));
        var own = request.stack().own().orElseThrow();
        assertThat(own.file().name()).isEqualTo("website");
        assertThat(own.faults()).containsExactly("kill-pod[web]");
        assertThat(request.trials().seed()).hasValue(42);
        assertThat(request.testbed().timers().name()).isEqualTo("stock");
        assertThat(request.testbed().topology().name()).isEqualTo("two-zones");
        assertThat(request.testbed().provider()).isEqualTo("kind");
    }

    @Test
    void aProfilesOwnDefaultsDoNotReplaceWhatTheRunHad() {
        var testbed = again(
                        "ZoneOutageScenario.freezes[zone-b]",
                        "k3s",
                        "three-zones",
                        "as-documented",
                        onTestbed("tuned", ""))
                .testbed();
        assertThat(testbed.timers().name()).isEqualTo("tuned");
        assertThat(testbed.topology().name()).isEqualTo("three-zones");
    }

    @Test
    void anExistingClusterIsNamedByItsContext() throws IOException {
        var request = inExistingCluster(false);
        var there = request.stack().own().orElseThrow().existingCluster().orElseThrow();
        assertThat(there.context()).isEqualTo("admin@staging");
        assertThat(there.probeImage()).isEqualTo("registry/probe:1");
        assertThat(request.trials().dryRun()).isFalse();
    }

    @Test
    void aRunThatHadStopConditionsIsOnlyPreviewedWithoutThem() throws IOException {
        assertThat(inExistingCluster(true).trials().dryRun()).isTrue();
    }
}
