package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.console.Console;
import aeterna.chaos.explore.FindingFiles;
import aeterna.chaos.explore.SearchResult;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code ./chaos explore}, as far as it needs no testbed. */
class ExploreCommandTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
    private final CliContext usual = CliContext.ofProcess();
    private final CliContext context = new CliContext(
            usual.home(),
            usual.environment(),
            new Console(stream, stream, false, 100),
            usual.clock(),
            new FakePrograms());
    private final ExploreCommand command = new ExploreCommand(context);

    @ParameterizedTest
    @CsvSource({
        "--seed=1, --for",
        "--for=8, '8'",
        "--dry-run --shrink-for=soon, soon",
        "--for=1h --faults=frieze-pod, freeze-pod",
        "--for=1h --without=drain-node, drain-node",
        "--for=1h --faults=latency --without=latency, latency",
        "--for=1h --max-pods=db=most, db=most",
        "--for=1h --max-nodes=-1, --max-nodes",
        "--for=1h --replays=-1, --replays",
        "--for=1h --jobs=0, --jobs",
        "--for=1h --jobs=2 --shard=1/2, --shard",
        "--dry-run --jobs=2, --dry-run",
        "--for=1h --shard=3/2, 3/2",
        "--for=1h --max-findings=0, --max-findings"
    })
    void invalidInputIsRefusedBeforeAnythingIsCreated(String arguments, String named) {
        var code = new Main(context.console(), List.of(command)).run(("explore " + arguments).split(" "));

        assertThat(code).isEqualTo(2);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains(named).doesNotContain("bug in the harness");
    }

    @Test
    void aStackInANamespaceThatCannotBeDeletedIsRefused(@TempDir Path directory) throws IOException {
        var planted = Path.of("src/test/custom-stacks/overlap-loss");
        Files.copy(planted.resolve("ledger.yaml"), directory.resolve("ledger.yaml"));
        var file = Files.writeString(
                directory.resolve("stack.yaml"),
                Files.readString(planted.resolve("stack.yaml")) + "namespace: default\n");
        new CommandLine(command).parseArgs("--stack=" + file);

        assertThatThrownBy(command::request)
                .isInstanceOf(Problem.class)
                .hasMessageContaining("must not delete default");
    }

    @Test
    void theReplayCommandSelectsTheSameTestbedAndSeed() {
        new CommandLine(command)
                .parseArgs(
                        "--for=1h",
                        "--name",
                        "night",
                        "--topology=two-zones",
                        "--profile=as-documented",
                        "--replays=9");
        var request = command.request();
        var words = command.runCommand(request);

        var run = new RunCommand(context);
        new CommandLine(run).parseArgs(words.subList(2, words.size()).toArray(String[]::new));
        var again = run.request(List.of());

        assertThat(again.testbed()).isEqualTo(request.testbed());
        assertThat(again.stack().profile().name()).isEqualTo("as-documented");
        assertThat(again.trials().seed()).isPresent().isEqualTo(request.trials().seed());
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 0, 0", "2, 2, 0, 3", "2, 2, 1, 0", "0, 2, 2, 3", "0, 0, 0, 3"})
    void aSearchWithoutFindingsPassesOnlyWithEvidence(int held, int unproven, int healedEarly, int code) {
        var result = new SearchResult(
                Map.of(Verdict.HELD, held, Verdict.VOID, unproven),
                healedEarly,
                4,
                List.of(),
                Duration.ofHours(1),
                Optional.empty(),
                Optional.empty());

        assertThat(command.conclude(result, new FindingFiles(Path.of("findings"), List.of())))
                .isEqualTo(code);
    }

    @Test
    void aShardHasItsOwnSeedWhichItsReplayUses() {
        new CommandLine(command).parseArgs("--for=1h", "--seed=7", "--shard=2/3");

        assertThat(command.runCommand(command.request())).endsWith("run", "--seed=1000000014");
    }
}
