package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.ConsistencyBench;
import aeterna.chaos.cli.help.Example;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the consistency checkers. */
@Command(
        name = "consistency",
        description = "Compare the register checker with Porcupine, and time the check of stale reads.",
        footer = {
            "",
            "Needs a checkout and Go, but neither Docker nor a cluster. Raw results go to reports/bench/.",
            "Exit code: 0 all targets are met, 1 a verdict differs or a target is missed, 2 invalid usage."
        })
@Example(does = "Compare 1,000 histories", with = "--histories 1000")
final class BenchConsistencyCommand extends Benchmark {
    @Option(
            names = "--histories",
            paramLabel = "N",
            defaultValue = "10000",
            description = "The number of histories (default: ${DEFAULT-VALUE}).")
    private int histories;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed of the first history (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public Integer call() throws IOException {
        requireAtLeast(1, "--histories", histories);
        var bench = new ConsistencyBench(programs(), clock(), out());
        var driver = cliContext().home().resolve("harness/bench/porcupine");
        return exitCode(bench.run(driver, histories, seed, results()));
    }
}
