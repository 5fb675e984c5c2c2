package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.HelpLayout;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the help of the tool or of one command. Unlike picocli's own help command, it also finds nested commands. */
@Command(name = "help", description = "Show the help of a command.")
@Example(does = "Show the examples and options of run", with = "run")
@Example(does = "Show its advanced options too", with = "--all run")
final class HelpCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "A command, such as run or bench crash (default: list all commands).")
    private List<String> path = List.of();

    @Option(names = "--all", description = "Also describe the advanced options.")
    private boolean all;

    @Override
    public void run() {
        var command = spec.root().commandLine();
        if (all) {
            HelpLayout.applyFullTo(command);
        }
        for (var name : path) {
            var next = command.getSubcommands().get(name);
            if (next == null) {
                throw new UnmatchedArgumentException(command, List.of(name));
            }
            command = next;
        }
        command.usage(spec.commandLine().getOut());
    }
}
