package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;

/** Each case runs in a JVM of its own, with a small heap. */
class MemoryGuardTest {
    @ParameterizedTest
    @CsvSource({"main, 2", "thread, 2", "future, 2", "garbage, 1"})
    void runningOutOfMemoryIsNeverBroken(String where, int exitCode) throws Exception {
        assertThat(run(exitCode, Hungry.class, where).contains("JDK_JAVA_OPTIONS=-Xmx"))
                .isEqualTo(exitCode == 2);
    }

    @Tag("large")
    @Test
    void aReportNeedsLessMemoryThanItsHistories(@TempDir Path directory) throws Exception {
        assertThat(run(0, LongSearchReport.class, directory.toString(), "20")).contains("20 histories");
    }

    private static String run(int exitCode, Class<?> main, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx36m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    /** Reports BROKEN after it has used up the heap. */
    @Command(name = "eat")
    record Hungry(String where, List<long[]> kept) implements Callable<Integer> {
        public static void main(String[] arguments) {
            var console = CliContext.ofProcess().console();
            var guard = MemoryGuard.install(console.err());
            System.exit(guard.exitCode(
                    new Main(console, List.of(new Hungry(arguments[0], new ArrayList<>()))).run("eat")));
        }

        @Override
        public Integer call() throws InterruptedException {
            switch (where) {
                case "main" -> eat(Integer.MAX_VALUE);
                case "thread" -> {
                    var thread = new Thread(() -> eat(Integer.MAX_VALUE));
                    thread.start();
                    thread.join();
                }
                case "future" ->
                    CompletableFuture.runAsync(() -> {
                                try {
                                    eat(Integer.MAX_VALUE);
                                } finally {
                                    kept.clear();
                                }
                            })
                            .exceptionally(ignored -> null)
                            .join();
                default -> {
                    for (var round = 0; round < 20; round++) {
                        eat(15_000);
                        kept.clear();
                    }
                }
            }
            return 1;
        }

        private void eat(int kilobytes) {
            while (kept.size() < kilobytes) {
                kept.add(new long[128]);
            }
        }
    }
}
