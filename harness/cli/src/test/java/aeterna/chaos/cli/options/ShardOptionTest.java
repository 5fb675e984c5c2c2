package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.RunCommand;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.report.shard.ShardSet;
import aeterna.chaos.wiring.ShardProgress;
import aeterna.chaos.wiring.ShardRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code --shard} of {@code run} and {@code list}, as far as it needs no testbed. */
class ShardOptionTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private CliContext context() {
        var usual = CliContext.ofProcess();
        return new CliContext(
                usual.home(),
                usual.environment(),
                new Console(stream, stream, false, 100),
                usual.clock(),
                new FakePrograms());
    }

    private int chaos(String... arguments) {
        said.reset();
        return new Main(context().console(), Main.commands(context())).run(arguments);
    }

    private String reports() {
        return "--reports=" + folder.resolve("reports");
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private RunCommand run(String... arguments) {
        var command = new RunCommand(context());
        new CommandLine(command).parseArgs(arguments);
        return command;
    }

    @Test
    void theCatalogueIsSplitEvenlyAndListedAsItIsRun() {
        var all = Catalogue.onClassPath().chosen(List.of());
        var names = new ArrayList<String>();
        var minutes = new ArrayList<Long>();
        for (var index = 1; index <= 4; index++) {
            var request = run("--shard=" + index + "/4").request(all);
            var own = request.shard().flatMap(ShardRequest::plan).orElseThrow().experiments();
            names.addAll(own);
            minutes.add(request.planned().stream()
                    .reduce(Duration.ZERO, Duration::plus)
                    .toMinutes());
            assertThat(chaos("list", "--shard=" + index + "/4")).isZero();
            assertThat(said().lines().takeWhile(line -> !line.isEmpty()).map(line -> line.substring(13)))
                    .containsExactlyInAnyOrderElementsOf(own);
        }
        assertThat(names)
                .containsExactlyInAnyOrderElementsOf(
                        all.stream().map(Catalogue.Case::toString).toList());
        assertThat(Collections.max(minutes) - Collections.min(minutes)).isLessThanOrEqualTo(2);
    }

    @Test
    void aShardWithoutExperimentsLeavesARunThatCanOnlyBeContinuedAsItself() throws IOException {
        var one = Catalogue.onClassPath().chosen(List.of()).subList(0, 1);
        var time = context().clock();
        var result = ShardProgress.finishIdle(run("--shard=2/2", reports()).request(one), time, stream::println);

        assertThat(result.exitCode()).isZero();
        assertThat(said()).contains("shard 2/2: 0 of 1 experiments, so there is nothing to run");
        assertThat(result.folder().name()).endsWith("-shard-2-of-2");
        assertThat(ShardSet.read(List.of(result.folder().path())).incomplete())
                .containsExactly("shard 1/2 is missing, with " + one.get(0));
        assertThatThrownBy(() -> ShardProgress.finishIdle(
                        run("--shard=3/3", reports(), "--resume=latest").request(one), time, stream::println))
                .hasMessageEndingWith("is shard 2/2, and this run is shard 3/3");
        var other = Catalogue.onClassPath().chosen(List.of()).subList(1, 2);
        assertThatThrownBy(() -> ShardProgress.finishIdle(
                        run("--shard=2/2", reports(), "--resume=latest").request(other), time, stream::println))
                .hasMessageEndingWith("is a shard of another selection");
        Files.writeString(result.folder().merge(), "{}");
        assertThatThrownBy(() -> ShardProgress.finishIdle(
                        run("--shard=2/2", reports(), "--resume=latest").request(one), time, stream::println))
                .hasMessageEndingWith("was merged from shards and cannot be resumed");
    }

    @Test
    void shardsAreRefusedInAnExistingCluster() {
        assertThatThrownBy(() -> run("--shard=1/2", "--context=staging").request(List.of()))
                .hasMessageStartingWith("--shard cannot be used with --context");
    }
}
