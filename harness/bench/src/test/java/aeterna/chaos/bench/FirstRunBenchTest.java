package aeterna.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstRunBenchTest {
    private final FakeTime time = new FakeTime();

    /** Says these lines, one each second. */
    private final class Run implements Programs {
        private final String[] said;

        Run(String... said) {
            this.said = said;
        }

        @Override
        public int run(Invocation invocation, Consumer<String> lines) {
            for (var line : said) {
                lines.accept(line);
                time.stall(Duration.ofSeconds(1));
            }
            return 3;
        }

        @Override
        public Output capture(Invocation invocation) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Path> find(String program) {
            return Optional.empty();
        }
    }

    @Test
    void eachStepIsTimedWhileOthersGoOn(@TempDir Path folder) throws Exception {
        var out = new ByteArrayOutputStream();
        var run = new Run(
                "image node: compiling etcd (usually 1 min)",
                "image base: Debian bookworm",
                "image node: compiling etcd: 5 s so far | linking",
                "image base: Debian bookworm: done in 2 s",
                "image node: compiling etcd: done in 4 s",
                "a line that ends nothing: done in no time");

        var exitCode = new FirstRunBench(run, time, new PrintStream(out, true, StandardCharsets.UTF_8))
                .run(Invocation.of("./chaos", "run"), folder);

        assertThat(exitCode).isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8).lines().map(String::strip))
                .contains(
                        "1      2.0  image base: Debian bookworm",
                        "0      4.0  image node: compiling etcd",
                        "0      6.0  until the verdict; exit code 3",
                        "The run's last lines:",
                        "a line that ends nothing: done in no time")
                .hasSize(12);
        try (var files = Files.list(folder)) {
            assertThat(files.findFirst().orElseThrow())
                    .content()
                    .contains("\"image node: compiling etcd\":4.0", "\"total (s)\":6.0");
        }
    }

    /** What a run says in a pipe and what is read here are written in two places. */
    @Test
    void theStepsOfARunAreUnderstoodAsItTellsThem(@TempDir Path folder) {
        var told = new ByteArrayOutputStream();
        var console = new Console(new PrintStream(told, true, StandardCharsets.UTF_8), System.err, false, 100);
        try (var step = new ConsoleProgress(console, time).begin("image node: compiling etcd", Duration.ofMinutes(1))) {
            step.at(1, 2, "linking");
            time.pass(Duration.ofSeconds(72));
        }
        var out = new ByteArrayOutputStream();
        new FirstRunBench(
                        new Run(told.toString(StandardCharsets.UTF_8).split("\\R", -1)),
                        time,
                        new PrintStream(out, true, StandardCharsets.UTF_8))
                .run(Invocation.of("./chaos", "run"), folder);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("72.0  image node: compiling etcd\n");
    }

    @Test
    void aFreshCheckoutSharesNoImageWithItsOrigin(@TempDir Path directory) throws IOException {
        FileUtils.copyDirectory(
                Path.of("images").toFile(), directory.resolve("images").toFile());
        new FreshCheckout(directory, "unique").makeImagesUnique();
        var recipes = Recipes.read(directory.resolve("images"));
        assertThat(recipes.names()).allMatch(name -> recipes.get(name).tag().contains("unique-"));
        assertThat(recipes.get("postgresql").tag()).contains(":15-unique-");
    }
}
