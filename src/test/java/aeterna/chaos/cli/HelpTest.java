package aeterna.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.help.HelpLayout;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.format.SuggestedCommands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** The help of the real commands. */
class HelpTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    private static final Pattern OPTION = Pattern.compile("(?m)^  (?:-\\w, |    )(--\\S+)");
    private static final int MOST_OPTIONS = 12;

    private static CommandLine root() {
        var root = new CommandLine(new RootCommand());
        Main.commands(CliContext.ofProcess()).forEach(root::addSubcommand);
        HelpLayout.applyFullTo(root);
        return root;
    }

    private static Stream<CommandLine> listed(CommandLine command) {
        return Stream.concat(
                        Stream.of(command),
                        command.getSubcommands().values().stream().flatMap(HelpTest::listed))
                .filter(one -> !one.getCommandSpec().usageMessage().hidden());
    }

    /** The launcher prints the help of its own commands. */
    private static List<CommandLine> commands() {
        var commands = listed(root())
                .filter(one -> one.getCommandSpec().userObject().getClass().getNestHost() != LauncherCommands.class)
                .toList();
        assertThat(commands).hasSizeGreaterThan(30);
        return commands;
    }

    private static List<String> sections(CommandLine command) {
        return List.of(command.getUsageMessage(Ansi.OFF).split("\n\n", -1));
    }

    @Test
    void everyHelpStartsWithExamplesThatTheParserAccepts() {
        for (var command : commands()) {
            var name = command.getCommandSpec().qualifiedName();
            var examples = sections(command).get(1);
            assertThat(examples).as(name).startsWith("Examples:\n  # ");
            assertThat(examples.lines().skip(1).filter(line -> !line.startsWith("  # ")))
                    .isNotEmpty()
                    .allSatisfy(line -> {
                        assertThat(line).startsWith("  " + name).hasSizeLessThanOrEqualTo(80);
                        var words = WORD.matcher(line.replaceFirst(" > \\S+$", ""))
                                .results()
                                .skip(1)
                                .map(word -> word.group(word.group(1) == null ? 2 : 1))
                                .toArray(String[]::new);
                        assertThat(root().parseArgs(words).asCommandLineList())
                                .extracting(parsed -> parsed.getCommandSpec().qualifiedName())
                                .contains(name);
                    });
        }
    }

    @Test
    void everyOptionIsListedOnceAndInAShortList() {
        for (var command : commands()) {
            var name = command.getCommandSpec().qualifiedName();
            assertThat(OPTION.matcher(command.getUsageMessage(Ansi.OFF))
                            .results()
                            .map(found -> found.group(1)))
                    .as(name)
                    .doesNotHaveDuplicates()
                    .hasSize((int) command.getCommandSpec().options().stream()
                            .filter(option -> !option.hidden())
                            .count());
            assertThat(sections(command))
                    .as(name)
                    .allSatisfy(section -> assertThat(
                                    OPTION.matcher(section).results().count())
                            .as(name + ": " + section)
                            .isLessThanOrEqualTo(MOST_OPTIONS));
        }
    }

    /** picocli treats help as a format string, and only warns about an unescaped percent sign. */
    @Test
    void noHelpPrintsAWarning() {
        var original = System.err;
        var errors = new ByteArrayOutputStream();
        System.setErr(new PrintStream(errors, true, UTF_8));
        try {
            commands().forEach(CommandLine::getUsageMessage);
        } finally {
            System.setErr(original);
        }

        assertThat(errors.toString(UTF_8)).doesNotContain("[picocli WARN]");
    }

    @Test
    void theUsersOptionsAreNotAddedToTheExamples() {
        assertThat(SuggestedCommands.selecting(List.of("run", "--stack", "shop.yaml", "--help")))
                .isEmpty();
    }

    @Test
    void rareCommandsAreListedApart() {
        var sections = sections(root());

        assertThat(commandNames(sections.get(2))).contains("run").doesNotContain("rbac", "bench");
        assertThat(commandNames(sections.get(3))).containsExactly("images", "schema", "rbac");
        assertThat(commandNames(sections.get(4))).containsExactly("test", "package", "bench");
    }

    private static List<String> commandNames(String section) {
        return section.lines()
                .filter(line -> line.matches("  \\w.*"))
                .map(line -> line.strip().replaceFirst(" .*", ""))
                .toList();
    }

    @Test
    void theShortHelpOnlyNamesTheAdvancedOptions() {
        var root = root();
        HelpLayout.applyTo(root);

        assertThat(root.getSubcommands().get("run").getUsageMessage(Ansi.OFF))
                .contains("--stack=FILE", "./chaos help --all run", "--heal-after")
                .doesNotContain("--heal-after=", "Built-in stack:");
    }
}
