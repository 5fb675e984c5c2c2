package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.LedgerBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the check of old data costs in a long run. */
@Command(
        name = "ledger",
        description = "Measure the time and the memory that checking old data adds to a long run.",
        footer = {
            "",
            "Takes about a minute, and needs neither Docker nor a cluster: four stores of different speeds are simulated. Targets: the"
                    + " check adds at most 5 s to an experiment, the heap grows by less than 1 MB, and a planted loss is BROKEN once.",
            "Exit code: 0 all targets are met, 1 a target is missed, 2 usage or environment error."
        })
@Example(does = "Simulate a run of 100 experiments", with = "--experiments 100")
final class BenchLedgerCommand extends Benchmark {
    private static final Duration LONGEST_CHECK = Duration.ofSeconds(5);
    private static final long MOST_GROWTH = 1024 * 1024;
    private static final int LEAST_EXPERIMENTS = 4;

    @Option(
            names = "--experiments",
            paramLabel = "N",
            defaultValue = "100",
            description = "The length of each run (default: ${DEFAULT-VALUE}).")
    private int experiments;

    @Override
    public Integer call() throws IOException {
        requireAtLeast(LEAST_EXPERIMENTS, "--experiments", experiments);
        var directory = Files.createDirectories(results().resolve("ledger"));
        var met = true;
        for (var speed : LedgerBench.StoreSpeed.values()) {
            var cost = new LedgerBench(speed, directory, clock()).run(experiments);
            out().println(speed + ", " + experiments + " experiments, " + cost.keys() + " keys:");
            met &= target(
                    cost.longestCheck().compareTo(LONGEST_CHECK) <= 0,
                    "the longest check took " + Words.of(cost.longestCheck()) + "; the last one read " + cost.lastRead()
                            + " keys");
            met &= target(
                    cost.heapGrowth() < MOST_GROWTH,
                    "the heap grew by " + cost.heapGrowth() / 1024 + " kB after the first quarter of the run");
            met &= target(cost.right(), "the sound experiments are HELD, and a planted loss is BROKEN once");
        }
        return exitCode(met);
    }
}
