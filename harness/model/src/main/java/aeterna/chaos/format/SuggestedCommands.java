package aeterna.chaos.format;

import aeterna.chaos.format.OptionForm.Suggested;
import aeterna.chaos.model.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the commands in a message, so that they work when pasted. A message names a bare command, such as {@code ./chaos down}. This
 * class gives it the launcher's real name, and the options with which the user selected the testbed, the stack or the cluster.
 *
 * @param launcher the command that starts the harness, as a shell reads it
 * @param options each as {@code --option=value}, with the value as it was typed
 */
public record SuggestedCommands(String launcher, List<String> options) {
    private static final String LAUNCHER = "./chaos";

    /** The launcher's own option, which it does not pass on. */
    private static final String EXTENSION = "--extension";

    /** By command: the options that it takes over. */
    public static final Map<String, List<String>> TAKEN = Map.ofEntries(
            takes("up", repeatedIn(Suggested.UP_AND_RUN) + " --extension"),
            takes("run", repeatedIn(Suggested.UP_AND_RUN) + " " + repeatedIn(Suggested.RUN) + " --extension"),
            takes("down", "--name"),
            takes("status", "--name --stack --extension"),
            takes("heal", "--name --context --extension"),
            takes("doctor", "--context --stack --extension"),
            takes("doctor --speed", "--name"),
            takes("rbac", "--context --stack --extension"),
            takes("list faults", "--stack --context --extension"),
            takes("list --stack FILE", "--stack --context --extension"),
            takes("report", "--reports"),
            takes("baseline", "--reports --baseline"),
            takes("gate", "--reports --baseline"));

    private static final Set<String> KEPT =
            TAKEN.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());

    /** Options of the same name mean something else to these commands. */
    private static final Set<String> UNRELATED = Set.of("init", "audit", "help");

    /** The rest of a command ends at a backtick, at the end of its line or sentence, or at the next command. */
    private static final Pattern COMMAND = Pattern.compile(
            "(CHAOS_TESTBED=\\S+ )?(?<![\\w./~-])\\./chaos(?![\\w./-]*[\\w/])"
                    + "(?:(\\s+)(doctor --speed|list faults|list --stack FILE|[a-z]+)(?![\\w-])( --stack FILE)?"
                    + "(?=(.*?)(?:`|\\. |\\./chaos|$)))?",
            Pattern.MULTILINE);

    /** A usage text or a usage error names a command, and does not suggest it. */
    private static final Pattern USAGE = Pattern.compile(":| (has no|takes no|--help|\\[)");

    public SuggestedCommands {
        options = List.copyOf(options);
    }

    /** The testbed's name comes first. */
    private static String repeatedIn(Suggested commands) {
        return Stream.of(RunOption.values())
                .sorted(Comparator.comparing(option -> option != RunOption.NAME))
                .map(RunOption::form)
                .filter(form -> form.repeated() == commands)
                .map(OptionForm::name)
                .collect(Collectors.joining(" "));
    }

    private static Map.Entry<String, List<String>> takes(String command, String options) {
        return Map.entry(command, List.of(options.split(" ", -1)));
    }

    /** The options of a command line that other commands take over. */
    public static List<String> selecting(List<String> arguments) {
        var command = arguments.stream()
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .orElse("");
        var showsExamples = arguments.contains("--help") || arguments.contains("-h");
        if (showsExamples || (UNRELATED.contains(command) && !arguments.contains("residue"))) {
            return List.of();
        }
        var options = new ArrayList<String>();
        for (var i = 0; i < arguments.size(); i++) {
            var word = arguments.get(i);
            if (KEPT.contains(word) && i + 1 < arguments.size()) {
                options.add(word + "=" + arguments.get(i + 1));
            } else if (word.contains("=") && KEPT.contains(name(word))) {
                options.add(word);
            }
        }
        return options;
    }

    /**
     * For this process. A run that Maven or an IDE started has properties instead of options.
     *
     * @param commandOptions the {@link #selecting} options of its command line
     */
    public static SuggestedCommands ofProcess(List<String> commandOptions) {
        var options = new ArrayList<String>();
        for (var given : RunOptions.of(System.getProperties()).repeated()) {
            if (commandOptions.stream().noneMatch(typed -> typed.startsWith(given.option() + "="))) {
                options.add(given.option() + "=" + given.value());
            }
        }
        options.addAll(commandOptions);
        for (var jar : System.getProperty("aeterna.chaos.extensions", "").split(":", -1)) {
            options.add(EXTENSION + "=" + jar);
        }
        options.removeIf(option -> value(option).isEmpty());
        return new SuggestedCommands(System.getProperty("chaos.command", LAUNCHER), options);
    }

    /** This process's launcher with the options of a stored run. */
    public static SuggestedCommands ofRun(Setting setting) {
        return new SuggestedCommands(ofProcess(List.of()).launcher(), setting.options());
    }

    /** The value of an option, such as {@code --topology}. */
    public Optional<String> given(String option) {
        return values(option).findFirst();
    }

    /** The text with each of its commands completed. An option that a command already has is left as it is. */
    public String complete(String text) {
        return text.contains(LAUNCHER)
                ? COMMAND.matcher(text).replaceAll(found -> Matcher.quoteReplacement(complete(found)))
                : text;
    }

    private String complete(MatchResult found) {
        var variable = Objects.toString(found.group(1), "");
        var command = found.group(3);
        if (command == null || USAGE.matcher(found.group(5)).lookingAt()) {
            return variable + launcher + found.group().substring(variable.length() + LAUNCHER.length());
        }
        var context = given("--context").map(name -> "kubectl --context " + Shell.quote(name));
        // These two commands exist only for testbeds.
        if (context.isPresent() && (command.equals("kubectl") || command.equals("status"))) {
            return context.get() + (command.equals("status") ? " get pods --all-namespaces" : "");
        }
        if (command.equals("kubectl") && variable.isEmpty()) {
            variable = given("--name")
                    .map(name -> "CHAOS_TESTBED=" + Shell.quote(name) + " ")
                    .orElse("");
        }
        var rest = found.group(5);
        var added = TAKEN.getOrDefault(command, List.of()).stream()
                .filter(option -> !rest.contains(" " + option + " ") && !rest.contains(" " + option + "="))
                // Without a context, doctor checks this machine and not a stack.
                .filter(option -> !command.equals("doctor") || context.isPresent())
                .flatMap(option -> values(option).map(value -> " " + option + " " + Shell.quote(value)))
                .collect(Collectors.joining());
        var written = command + Objects.toString(found.group(4), "");
        return variable
                + launcher
                + found.group(2)
                + (added.contains(" --stack ") ? written.replace(" --stack FILE", "") : written)
                + added;
    }

    private Stream<String> values(String option) {
        return options.stream().filter(given -> name(given).equals(option)).map(SuggestedCommands::value);
    }

    private static String name(String option) {
        return option.substring(0, option.indexOf('='));
    }

    private static String value(String option) {
        return option.substring(option.indexOf('=') + 1);
    }
}
