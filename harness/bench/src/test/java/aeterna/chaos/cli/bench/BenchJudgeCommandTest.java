package aeterna.chaos.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchJudgeCommandTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource({
        "--worlds=0, at least 1",
        "--world=1 --seed=2, --seed selects",
        "--world=1 --worlds=2, --worlds selects",
        "--seed=2 --live, --seed applies",
        "--world=first, first"
    })
    void invalidOptionsAreRejected(String arguments, String message) {
        assertThat(run(arguments)).isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains(message);
    }

    @Test
    void oneWorldIsExplained() {
        assertThat(run("--world=3")).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("new World(3L", "Attempt 1", "judged");
    }

    private int run(String arguments) {
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var usual = CliContext.ofProcess();
        var context = new CliContext(
                usual.home(),
                usual.environment(),
                new Console(stream, stream, false, 100),
                usual.clock(),
                new FakePrograms());
        return new Main(context.console(), new BenchCommands().commands(context))
                .run(("bench judge " + arguments).split(" "));
    }
}
