package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.TestbedOptions;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Problem;
import aeterna.chaos.session.Harness;
import aeterna.chaos.time.Timekeeper;
import picocli.CommandLine.Mixin;

/** The warm testbed for benches that break it: reserved, watched, healed of what earlier runs left; used as a picocli mixin. */
final class BenchGround {
    @Mixin
    private TestbedOptions options;

    /** A measurement on the testbed. */
    @FunctionalInterface
    interface Bench {
        /** Returns whether the target was met. */
        boolean run(Harness harness, Testbed testbed, Journal journal) throws InterruptedException;
    }

    /** The command's exit code. */
    int measure(CliContext cliContext, Timekeeper time, int rounds, Bench bench) throws InterruptedException {
        if (rounds < 1) {
            throw new Problem("--rounds is " + rounds, "Measure at least one round.");
        }
        var harness = options.harness(cliContext);
        var finder = harness.provider(cliContext.progress());
        try (var kept = finder.reserve(options.name());
                var testbed = options.testbed(finder);
                var watcher = harness.watcher(time)) {
            watcher.start();
            var journal = harness.journal(time, watcher);
            harness.leftovers(journal).undo(testbed, cliContext.out()::println);
            testbed.verifyIdentity();
            return Benchmark.exitCode(bench.run(harness, testbed, journal));
        }
    }
}
