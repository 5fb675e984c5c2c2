package aeterna.chaos.cli.bench;

import aeterna.chaos.model.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A benchmark that runs this version of the harness and another one in turns. */
abstract class Comparison<T> extends Benchmark {
    @Parameters(index = "0", paramLabel = "LAUNCHER", description = "The launcher of the other version.")
    private Path other;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "2",
            description = "The number of runs of each version (default: ${DEFAULT-VALUE}).")
    private int rounds;

    record Runs<T>(List<T> ours, List<T> theirs) {}

    /** @param reports an unused directory for the reports of that run */
    abstract T measure(Path launcher, Path reports);

    Runs<T> inTurns() {
        requireAtLeast(1, "--rounds", rounds);
        if (!Files.isRegularFile(other) || !Files.isExecutable(other)) {
            throw new Problem(other + " is not a launcher", "Specify the file chaos of another checkout or package.");
        }
        var runs = new Runs<T>(new ArrayList<>(), new ArrayList<>());
        for (var turn = 0; turn < 2 * rounds; turn++) {
            // The order alternates, which cancels a drift of the host's speed.
            var ours = turn % 4 == 0 || turn % 4 == 3;
            var reports = results().resolve("turn-" + clock().wallTime().toEpochMilli());
            (ours ? runs.ours() : runs.theirs())
                    .add(measure((ours ? cliContext().launcher() : other).toAbsolutePath(), reports.toAbsolutePath()));
        }
        return runs;
    }

    /** Prints the mean of each version, and their ratio. */
    void row(String name, Runs<T> runs, ToDoubleFunction<T> value) {
        var mean = runs.ours().stream().mapToDouble(value).average().orElseThrow();
        var otherMean = runs.theirs().stream().mapToDouble(value).average().orElseThrow();
        out().printf(Locale.ROOT, "%-16s %7.2f %7.2f %5.0f %%%n", name, mean, otherMean, 100 * mean / otherMean);
    }
}
