package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.TransactionBench;
import aeterna.chaos.cli.help.Example;
import picocli.CommandLine.Command;

/** Measures the transaction checkers. */
@Command(
        name = "transactions",
        description = "Measure the time and memory for judging 100,000 transactions.",
        footer = {
            "",
            "Needs Linux, but neither Docker nor a cluster. Raw results go to reports/bench/.",
            "Exit code: 0 all targets are met, 1 a verdict is wrong or a target is missed, 2 invalid usage."
        })
@Example(does = "Measure once")
final class BenchTransactionsCommand extends Benchmark {
    @Override
    public Integer call() {
        return exitCode(new TransactionBench(programs(), clock(), out()).run(results()));
    }
}
