package aeterna.chaos.docs;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.RootCommand;
import aeterna.chaos.cli.help.ForMaintainers;
import aeterna.chaos.cli.options.CliContext;
import java.util.List;
import picocli.CommandLine;

/** The commands for users, each with the first line of its help. */
final class CommandTable {
    private CommandTable() {}

    static String markdown() {
        var root = new CommandLine(new RootCommand());
        Main.commands(CliContext.ofProcess()).forEach(root::addSubcommand);
        return GeneratedDocsTest.table(
                List.of("command", "purpose"),
                root.getSubcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .distinct()
                        .filter(command -> !command.usageMessage().hidden()
                                && !command.userObject().getClass().isAnnotationPresent(ForMaintainers.class))
                        .map(command -> List.of(
                                "`" + command.name() + "`",
                                command.usageMessage().description()[0])));
    }
}
