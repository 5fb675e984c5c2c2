package aeterna.chaos.cli;

import aeterna.chaos.cli.audit.AuditCommand;
import aeterna.chaos.cli.audit.AuditManifestsCommand;
import aeterna.chaos.cli.audit.AuditResidueCommand;
import aeterna.chaos.cli.help.HelpLayout;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.console.Console;
import aeterna.chaos.custom.source.SourceCopy;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.model.Problem;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CancellationException;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code ./chaos}. */
public final class Main {
    private final Console console;
    private final List<Object> commands;

    /** @param commands picocli commands; those that return an Integer return their exit code */
    public Main(Console console, List<Object> commands) {
        this.console = console;
        this.commands = List.copyOf(commands);
    }

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] arguments) {

        var memory = MemoryGuard.install(Console.ofSystem().err());
        var cliContext = CliContext.ofProcess(arguments);
        SourceCopy.removeAbandoned(BuildCache.of(cliContext.environment()).folder());
        System.exit(memory.exitCode(new Main(cliContext.console(), asked(cliContext, arguments)).run(arguments)));
    }

    /** Creating all commands takes a noticeable time, so the two most common ones are created alone. */
    private static List<Object> asked(CliContext cliContext, String... arguments) {
        return switch (arguments.length > 0 ? arguments[0] : "") {
            case "audit" -> List.of(audit(cliContext));
            case "run" -> List.of(new RunCommand(cliContext));
            default -> commands(cliContext);
        };
    }

    private static CommandLine audit(CliContext cliContext) {
        return new CommandLine(new AuditCommand(cliContext))
                .addSubcommand(new AuditManifestsCommand(cliContext))
                .addSubcommand(new AuditResidueCommand(cliContext));
    }

    /** All commands, in the order of the help. Their constructors have no side effects. */
    public static List<Object> commands(CliContext cliContext) {
        var commands = new ArrayList<Object>(List.of(
                new DoctorCommand(cliContext),
                new ImagesCommand(cliContext),
                new UpCommand(cliContext),
                new RunCommand(cliContext),
                new ExploreCommand(cliContext),
                new ListCommand(cliContext),
                new InitCommand(cliContext),
                new SchemaCommand(cliContext),
                new ReportCommand(cliContext),
                new BaselineCommand(cliContext),
                new GateCommand(cliContext),
                new StatusCommand(cliContext),
                new HealCommand(cliContext),
                new RbacCommand(cliContext),
                audit(cliContext),
                new LauncherCommands.KubectlCommand(),
                new DownCommand(cliContext),
                new LauncherCommands.TestCommand(),
                new LauncherCommands.PackageCommand()));
        ServiceLoader.load(CommandProvider.class).forEach(provider -> commands.addAll(provider.commands(cliContext)));
        if (commands.stream()
                .noneMatch(command -> command instanceof CommandLine line
                        && line.getCommandName().equals("bench"))) {
            commands.add(new LauncherCommands.UncompiledBenchCommand());
        }
        commands.addAll(List.of(new HelpCommand(), new LauncherCommands.VersionCommand()));
        return commands;
    }

    /** Runs one command, and returns its exit code. */
    public int run(String... arguments) {
        var root = new RootCommand();
        var commandLine = new CommandLine(root);
        commands.forEach(commandLine::addSubcommand);
        HelpLayout.applyTo(commandLine);
        commandLine.setOut(writer(console.out()));
        commandLine.setErr(writer(console.err()));
        commandLine.setUsageHelpAutoWidth(false).setUsageHelpWidth(Math.min(120, Math.max(60, console.columns())));
        commandLine.setExitCodeExceptionMapper(exception -> ExitCode.PROBLEM);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setParameterExceptionHandler((exception, args) -> usage(exception));
        commandLine.setExecutionExceptionHandler((exception, line, parsed) -> failed(exception, root, parsed));
        try {
            return commandLine.execute(arguments);
        } catch (Error fatal) {
            // Uncaught, it would end the JVM with exit code 1, which means BROKEN.
            return failed(fatal, root, commandLine.getParseResult());
        }
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    private int usage(ParameterException exception) {
        CommandLine command = exception.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        if (exception.getCause() instanceof Problem problem) {
            console.say(problem);
            return ExitCode.PROBLEM;
        }
        String remedy = "";
        String what = exception.getMessage();
        if (exception instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().get(0);
            boolean option = word.startsWith("-");
            boolean known = !option && command.getSubcommands().isEmpty();
            what = option
                    ? name + " has no option " + word
                    : known ? name + " takes no argument '" + word + "'" : name + " has no command '" + word + "'";
            if (!known) {
                remedy = Nearest.remedy(word, option ? options(command) : subcommands(command)) + " ";
            }
        } else if (exception instanceof MissingParameterException
                || exception.getCause() != null
                || exception.getArgSpec() != null) {
            // Picocli repeats this word in its message about a map entry without '='.
            what = name + ": " + StringUtils.uncapitalize(what).replace("option option", "option");
        }
        console.say(new Problem(what, remedy + name + " --help shows the usage."));
        return ExitCode.PROBLEM;
    }

    private static List<String> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
    }

    private static List<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(CommandLine.Model.OptionSpec::longestName)
                .toList();
    }

    private int failed(Throwable exception, RootCommand root, ParseResult parsed) {
        if (root.debug()) {
            exception.printStackTrace(console.err());
        }
        if (exception instanceof Problem problem) {
            console.say(problem);
            return ExitCode.PROBLEM;
        }
        if (MemoryGuard.explains(exception)) {
            console.say(MemoryGuard.problem());
            return ExitCode.PROBLEM;
        }
        if (exception instanceof CancellationException) {
            return ExitCode.INTERRUPTED;
        }
        String command = parsed != null && parsed.hasSubcommand()
                ? parsed.subcommand().commandSpec().name()
                : "";
        console.say(new Problem(
                "unexpected " + exception.getClass().getSimpleName()
                        + (exception.getMessage() == null ? "" : ": " + exception.getMessage()),
                root.debug()
                        ? "This is a bug in the harness."
                        : "This is a bug in the harness. ./chaos " + command + " --debug prints the stack trace."));
        return ExitCode.PROBLEM;
    }
}
