package aeterna.chaos.image;

import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs the programs of one build step. Their output is logged and drives the progress display, and its tail is included in errors. Not
 * thread-safe.
 */
final class LoggedStep implements AutoCloseable {

    /** Error messages that indicate an unreachable package registry. */
    private static final Pattern NETWORK_ERROR =
            Pattern.compile("(?i)no such host|could not resolve|temporary failure (in name )?resol|"
                    + "connection refused|connection reset|connection timed out|i/o timeout|network is unreachable|"
                    + "tls handshake timeout|could not connect|failed to establish a new connection|"
                    + "failed getting release file|unable to connect|server misbehaving|proxyconnect");

    private final Programs programs;
    private final String what;
    private final Path log;
    private final PrintWriter writer;
    private final Progress.Step step;
    private final LastLines tail = new LastLines();
    private volatile boolean networkError;
    private boolean failed;

    /** Converts a program's output to progress updates. */
    @FunctionalInterface
    interface LogReader {
        void line(String line, Progress.Step step);
    }

    /**
     * @param name names the step's log, and its usual duration in the recipe
     * @param doing such as {@code fetching jars}
     */
    LoggedStep(Programs programs, BuildCache cache, Progress progress, Recipe recipe, String name, String doing) {
        this.programs = programs;
        what = "image " + recipe.name() + ": " + doing;
        log = cache.log(recipe.name() + "-" + name);
        try {
            writer = new PrintWriter(Files.newBufferedWriter(log, StandardCharsets.UTF_8), true);
        } catch (IOException unwritable) {
            throw new Problem(
                    "the log file " + log + " cannot be written: " + unwritable.getMessage(),
                    "Make its directory writable.",
                    unwritable);
        }
        step = progress.begin(what, recipe.expected(name));
    }

    Progress.Step step() {
        return step;
    }

    /** Runs a program, and shows its latest output line as the progress. */
    void run(Invocation invocation) {
        run(invocation, (line, shown) -> shown.at(0, 0, line));
    }

    /** Runs a program; throws a {@link Problem} when it fails. */
    void run(Invocation invocation, LogReader logReader) {
        int exitCode = tryRun(invocation, logReader);
        if (exitCode != 0) {
            throw failure("'" + invocation.program() + "' exited with code " + exitCode);
        }
    }

    /** Runs a program; its exit code. */
    int tryRun(Invocation invocation, LogReader logReader) {
        writer.println("$ " + invocation);
        try {
            return programs.run(invocation, line -> {
                writer.println(line);
                tail.accept(line);
                if (NETWORK_ERROR.matcher(line).find()) {
                    networkError = true;
                }
                logReader.line(line, step);
            });
        } catch (RuntimeException ended) {
            failed = true;
            step.failed(ended instanceof Problem ? ended.getMessage() : "interrupted; completed steps are cached");
            throw ended;
        }
    }

    /** The last output lines. */
    List<String> tail() {
        return tail.lines();
    }

    /** Marks the step as failed, and returns the exception to throw. */
    Problem failure(String why) {
        failed = true;
        step.failed(why);
        String remedy = "The full output is in " + log + ". ";
        remedy += networkError
                ? "The package registry seems to be unreachable. Check the network or proxy and run the command again. "
                        + "Completed steps are cached."
                : "Fix the error and run the command again. Completed steps are cached.";
        String said = tail.lines().isEmpty() ? ", with no output" : tail.suffix();
        return new Problem(what + " failed: " + why + said, remedy);
    }

    @Override
    public void close() {
        writer.close();
        if (!failed) {
            step.close();
        }
    }
}
