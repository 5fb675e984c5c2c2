package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.CompetingLoad;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.model.Words;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what a command reports on a host that is short of CPUs. */
@Command(
        name = "contention",
        description = "Run a command while a competing load takes half of the CPUs.",
        footer = {
            "",
            "Example: ./chaos bench contention -- ./chaos run gate --gate",
            "Exit code: that of the command, or 2 if it cannot be started."
        })
@Example(does = "Run the smoke group on a busy machine", with = "-- ./chaos run smoke")
final class BenchContentionCommand extends Benchmark {
    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments, after --.")
    private List<String> command;

    @Override
    public Integer call() {
        var time = Timekeeper.system();
        var began = time.nanos();
        try (var load = new CompetingLoad(time)) {
            var exitCode = programs().run(Invocation.of(command), out()::println);
            out().println("Exit code " + exitCode + " after " + Words.of(time.since(began))
                    + ". The competing load took " + Words.percent(load.share()) + " of the CPUs.");
            return exitCode;
        }
    }
}
