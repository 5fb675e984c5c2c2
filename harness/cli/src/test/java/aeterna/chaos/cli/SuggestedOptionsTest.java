package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.format.SuggestedCommands;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SuggestedOptionsTest {
    @Test
    void eachCommandHasTheOptionsThatSuggestionsGiveIt() {
        var root = new CommandLine(new RootCommand());
        Main.commands(CliContext.ofProcess()).forEach(root::addSubcommand);
        SuggestedCommands.TAKEN.forEach((command, options) -> assertThat(root.getSubcommands()
                        .get(command.split(" ", -1)[0])
                        .getCommandSpec()
                        .optionsMap()
                        .keySet())
                .as(command)
                // The launcher takes --extension.
                .containsAll(options.stream()
                        .filter(option -> !option.equals("--extension"))
                        .toList()));
    }
}
