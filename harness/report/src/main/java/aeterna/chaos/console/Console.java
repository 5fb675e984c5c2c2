package aeterna.chaos.console;

import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.model.Problem;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where the commands write to.
 *
 * @param out results and progress
 * @param err what went wrong
 * @param terminal whether {@code out} is a terminal
 * @param columns the terminal's width
 * @param rows the terminal's height
 * @param colours whether it may have colours
 */
public record Console(PrintStream out, PrintStream err, boolean terminal, int columns, int rows, boolean colours) {
    private static final int USUAL_COLUMNS = 100;
    /** On a narrower terminal, live lines would wrap and could not be erased. */
    private static final int LEAST_COLUMNS = 20;

    private static final int USUAL_ROWS = 40;

    public Console(PrintStream out, PrintStream err, boolean terminal, int columns) {
        this(out, err, terminal, columns, USUAL_ROWS, terminal);
    }

    /** This process's own streams; the launcher says whether they are a terminal and how wide it is. */
    public static Console ofProcess(List<String> commandOptions) {
        // Always UTF-8, as the commands' own texts and the programs' output that they show are.
        return of(
                commandOptions,
                new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }

    /** The current {@code System.out} and {@code System.err}. Test runners replace them and break on direct writes. */
    public static Console ofSystem() {
        return ofSystem(List.of());
    }

    /** The same, with the user's options for the commands that it suggests. */
    public static Console ofSystem(List<String> commandOptions) {
        return of(commandOptions, System.out, System.err);
    }

    /** Prints the error and its fix. */
    public void say(Problem problem) {
        out.flush();
        err.println("chaos: " + printable(problem.getMessage()));
        err.println("  " + printable(problem.remedy()));
    }

    /** Prints a warning on {@code err}. */
    public void warn(String warning) {
        err.println("chaos: warning: " + printable(warning));
    }

    /** A message may quote a manifest or another program, whose control characters must not reach the terminal. */
    private static String printable(String text) {
        return TextLayout.withoutColours(text)
                .lines()
                .map(TextLayout::printable)
                .collect(Collectors.joining("\n"));
    }

    private static Console of(List<String> commandOptions, PrintStream out, PrintStream err) {
        var commands = SuggestedCommands.ofProcess(commandOptions);
        int columns = Integer.getInteger("chaos.columns", USUAL_COLUMNS);
        int rows = Integer.getInteger("chaos.rows", USUAL_ROWS);
        boolean terminal = Boolean.getBoolean("chaos.terminal");
        return new Console(
                filtered(out, commands),
                filtered(err, commands),
                terminal && columns >= LEAST_COLUMNS,
                columns < 1 ? USUAL_COLUMNS : Math.max(columns, LEAST_COLUMNS),
                rows < 5 ? USUAL_ROWS : rows,
                terminal && !Boolean.getBoolean("chaos.plain"));
    }

    private static PrintStream filtered(PrintStream stream, SuggestedCommands commands) {
        return new PrintStream(
                new CompletedCommands(new NoWorkflowCommands(stream), commands), true, StandardCharsets.UTF_8);
    }

    public TextLayout layout() {
        return terminal ? new TextLayout(columns, colours) : TextLayout.UNWRAPPED;
    }
}
