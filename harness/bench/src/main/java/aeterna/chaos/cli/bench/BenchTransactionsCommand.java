package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.TransactionBench;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import java.util.concurrent.Callable;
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
final class BenchTransactionsCommand implements Callable<Integer> {
    private final CliContext cliContext;

    BenchTransactionsCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        return new TransactionBench(cliContext.programs(), cliContext.clock(), cliContext.out())
                        .run(cliContext.benchmarkDirectory())
                ? ExitCode.OK
                : ExitCode.MISSED;
    }
}
