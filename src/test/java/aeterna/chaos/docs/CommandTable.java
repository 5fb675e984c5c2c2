package aeterna.chaos.docs;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.RootCommand;
import aeterna.chaos.cli.help.ForMaintainers;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.format.OptionForm;
import aeterna.chaos.format.RunOption;
import java.util.List;
import java.util.stream.Stream;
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

    /** The options of {@code run} that have a property. */
    static String properties() {
        return GeneratedDocsTest.table(
                List.of("option", "property"),
                Stream.of(RunOption.values())
                        .map(RunOption::form)
                        .filter(form -> !form.property().isEmpty())
                        .map(form -> List.of(
                                "`" + form.name() + "`",
                                "`" + form.property() + (form.kind() == OptionForm.Kind.PAIRS ? ".KEY`" : "`"))));
    }
}
