package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.RootCommand;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** {@code docs/reference/cli.md} matches the constants, the commands and the rules for expected results. */
class ExitCodesPageTest {
    private static final Path PAGE = Path.of("docs/reference/cli.md");

    /** The page describes these in a sentence, because they return another program's code. */
    private static final Set<String> DELEGATING = Set.of("kubectl", "test");

    /** The table with the codes 1 to 3. A command without a row uses neither 1 nor 3. */
    private static final String BY_COMMAND = "command | 1";

    private static final Pattern CODE_IN_HELP = Pattern.compile("[:,;] ([13]) ");

    /** The rows of the table whose heading starts with that title: the other cells by the first one. */
    private static Map<String, List<String>> table(String title) throws IOException {
        var rows = new LinkedHashMap<String, List<String>>();
        Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.startsWith("| " + title + " |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .forEach(cells -> rows.put(cells.get(0).replace("`", ""), cells.subList(1, cells.size())));
        return rows;
    }

    /** The benchmarks share the row of {@code bench}. */
    private static Map<String, CommandSpec> commands() {
        var root = new CommandLine(new RootCommand());
        Main.commands(CliContext.ofProcess()).forEach(root::addSubcommand);
        var commands = new LinkedHashMap<String, CommandSpec>();
        root.getSubcommands().forEach((name, command) -> commands.put(name, command.getCommandSpec()));
        commands.get("audit")
                .subcommands()
                .forEach((name, command) -> commands.put("audit " + name, command.getCommandSpec()));
        commands.keySet().removeAll(DELEGATING);
        commands.values().removeIf(command -> command.usageMessage().hidden());
        return commands;
    }

    @Test
    void listsEveryCodeAndNoOther() throws IOException, IllegalAccessException {
        var codes = new HashSet<String>();
        for (var constant : ExitCode.class.getDeclaredFields()) {
            codes.add(String.valueOf(constant.getInt(null)));
        }

        assertThat(table("code")).containsOnlyKeys(codes);
    }

    @Test
    void listsNoUnknownCommand() throws IOException {
        assertThat(table(BY_COMMAND).keySet())
                .isNotEmpty()
                .isSubsetOf(commands().keySet());
    }

    @Test
    void documentsOneAndThreeExactlyForTheCommandsThatUseThem() throws IOException {
        var rows = table(BY_COMMAND);
        var commands = commands();
        commands.remove("bench");
        for (var command : commands.entrySet()) {
            var cells = rows.get(command.getKey());
            var documented = IntStream.of(ExitCode.FOUND, ExitCode.UNPROVEN)
                    .filter(code -> cells != null && !cells.get(code - 1).equals("–"))
                    .boxed()
                    .toList();

            assertThat(documented).as(command.getKey()).containsExactlyElementsOf(used(command.getValue()));
        }
    }

    /** The codes 1 and 3 that a command's help states or its source returns. */
    private static Set<Integer> used(CommandSpec command) throws IOException {
        var codes = new TreeSet<Integer>();
        var footer = String.join(" ", command.usageMessage().footer());
        if (footer.contains("Exit code")) {
            CODE_IN_HELP
                    .matcher(footer.substring(footer.indexOf("Exit code")))
                    .results()
                    .forEach(code -> codes.add(Integer.valueOf(code.group(1))));
        }
        var type = command.userObject().getClass().getNestHost().getName().replace('.', '/');
        var module = type.contains("/bench/") ? "bench" : "cli";
        var source = Files.readString(Path.of("harness", module, "src/main/java", type + ".java"));
        Map.of("MISSED", ExitCode.MISSED, "FOUND", ExitCode.FOUND, "UNPROVEN", ExitCode.UNPROVEN)
                .forEach((name, code) -> {
                    if (source.contains("ExitCode." + name)) {
                        codes.add(code);
                    }
                });
        return codes;
    }

    @Test
    void givesTheCodeOfEveryVerdictUnderEveryExpectation() throws IOException {
        var actual = new LinkedHashMap<String, List<String>>();
        for (var word : Expectation.Word.values()) {
            actual.put(
                    word.toString(),
                    Stream.of(Verdict.HELD, Verdict.BROKEN, Verdict.VOID)
                            .map(verdict ->
                                    Tally.of(List.of(history(word, verdict))).exitCode())
                            .map(String::valueOf)
                            .toList());
        }

        assertThat(table("expected")).isEqualTo(actual);
    }

    private static History history(Expectation.Word word, Verdict verdict) {
        var usual = Histories.began();
        var was = usual.setting();
        var setting = new Setting(
                was.run(),
                was.scenario(),
                was.trial(),
                was.seed(),
                was.provider(),
                was.topology(),
                was.profile(),
                was.flavours(),
                word == Expectation.Word.HELD ? Expectation.held() : new Expectation(word, "known"),
                was.sources(),
                was.ownersEnd(),
                was.conditions(),
                List.of(),
                "");
        var began = new Entry.Began(
                usual.at(),
                usual.wallTime(),
                setting,
                usual.experiment(),
                usual.fault(),
                usual.hold(),
                usual.promises());
        var reason = switch (verdict) {
            case HELD -> Reason.NONE;
            case BROKEN -> Reason.VIOLATED;
            case VOID -> Reason.NOT_APPLICABLE;
        };
        return new History(List.of(began, new Entry.Judged(usual.at() + 1, verdict, "recorded", reason)));
    }
}
