package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.ForMaintainers;
import aeterna.chaos.cli.options.CliContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the harness itself; each measurement is a sub-command of its own. */
@Command(name = "bench", description = "Benchmark the harness.", synopsisSubcommandLabel = "BENCHMARK")
@Example(does = "Check the judge after changing a checker", with = "judge")
@ForMaintainers
final class BenchCommand implements Runnable {
    private final CliContext cliContext;

    @Spec
    private CommandSpec spec;

    BenchCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    CliContext cliContext() {
        return cliContext;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "no benchmark was specified");
    }
}
