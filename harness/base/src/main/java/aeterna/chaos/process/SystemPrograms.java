package aeterna.chaos.process;

import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The programs of the machine that this process runs on. */
public final class SystemPrograms implements Programs {
    /** The grace period between SIGTERM and SIGKILL. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    /**
     * Runs its arguments in a process group of their own, and kills that group when the standard input ends. Only this process has the
     * other end of that pipe. Descriptor 4 keeps the standard error, so that the shell's reports of its jobs can be dropped.
     */
    private static final String SUPERVISOR = """
        exec 3<&0 4>&2 2>/dev/null
        set -m
        "$@" </dev/null 2>&4 3<&- 4>&- &
        program=$!
        { read -r _; kill -KILL -- "-$program"; } <&3 >/dev/null 4>&- &
        guard=$!
        set +m
        trap 'wait "$program"' TERM
        wait "$program"
        code=$?
        kill -KILL "$guard"
        exit "$code"
        """;

    private final String searchPath;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();

    /** @param searchPath in the format of PATH */
    public SystemPrograms(String searchPath) {
        this.searchPath = searchPath;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> running.forEach(SystemPrograms::end), "end-programs"));
    }

    @Override
    public int run(Invocation invocation, Consumer<String> lines) {
        Process process = start(invocation, true);
        var outputReader = reading("output of " + invocation.program(), process.getInputStream(), lines);
        int exitCode = await(process, invocation);
        join(outputReader);
        return exitCode;
    }

    @Override
    public Output capture(Invocation invocation) {
        return capture(invocation, line -> {});
    }

    @Override
    public Output capture(Invocation invocation, Consumer<String> errors) {
        Process process = start(invocation, false);
        var out = new StringBuilder();
        var err = new StringBuilder();
        var outReader = reading(
                "output of " + invocation.program(),
                process.getInputStream(),
                line -> out.append(line).append('\n'));
        var errReader = reading(
                "errors of " + invocation.program(),
                process.getErrorStream(),
                errors.andThen(line -> err.append(line).append('\n')));
        int exitCode;
        try {
            exitCode = await(process, invocation);
        } catch (Problem unfinished) {
            join(errReader);
            var last = LastLines.of(err.toString().strip());
            throw last.lines().isEmpty()
                    ? unfinished
                    : new Problem(unfinished.getMessage() + last.suffix(), unfinished.remedy());
        }
        join(outReader);
        join(errReader);
        return new Output(
                exitCode, out.toString().stripTrailing(), err.toString().stripTrailing());
    }

    @Override
    public Optional<Path> find(String program) {
        if (program.contains("/")) {
            return Optional.of(Path.of(program)).filter(Files::isExecutable);
        }
        return Stream.of(searchPath.split(Pattern.quote(File.pathSeparator), -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private Process start(Invocation invocation, boolean merged) {
        Path program = find(invocation.program())
                .orElseThrow(() -> new Problem(
                        "the program '" + invocation.program() + "' is not on the PATH",
                        "Install it. ./chaos doctor shows how."));
        var command = new ArrayList<>(invocation.command());
        command.set(0, program.toString());
        var builder = new ProcessBuilder(command).redirectErrorStream(merged);
        if (invocation.options().contains(Invocation.LaunchOption.DIES_WITH_PARENT)) {
            command.addAll(
                    0,
                    List.of(
                            find("bash").map(Path::toString).orElse("/bin/bash"),
                            "-p",
                            "-c",
                            SUPERVISOR,
                            "supervisor"));
            builder.command(command);
        } else {
            builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        }
        if (invocation.options().contains(Invocation.LaunchOption.OWN_ENVIRONMENT)) {
            builder.environment().clear();
        }
        invocation.directory().ifPresent(folder -> builder.directory(folder.toFile()));
        builder.environment().putAll(invocation.environment());
        try {
            Process process = builder.start();
            running.add(process);
            return process;
        } catch (IOException notStarted) {
            throw new Problem(
                    "'" + invocation.title() + "' could not be started: " + notStarted.getMessage(),
                    "Check that the program is installed correctly and that its working directory exists.",
                    notStarted);
        }
    }

    private int await(Process process, Invocation invocation) {
        try {
            if (invocation.timeout().isPresent()) {
                Duration timeout = invocation.timeout().get();
                if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                    throw new Problem(
                            "'" + invocation.title() + "' did not finish within " + DurationText.of(timeout),
                            "Run it manually to see where it hangs.");
                }
            }
            return process.waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw (CancellationException)
                    new CancellationException("'" + invocation.title() + "' was stopped before it finished")
                            .initCause(interrupted);
        } finally {
            if (process.isAlive()) {
                end(process);
            }
            running.remove(process);
        }
    }

    /** Terminates a process tree. The descendants are listed first, because they cannot be found once their parent exits. */
    private static void end(Process process) {
        Collection<ProcessHandle> children = process.descendants().toList();
        // The handle leaves the pipes open. A supervisor would kill its program without a grace period if its input
        // were closed.
        process.toHandle().destroy();
        children.forEach(ProcessHandle::destroy);
        boolean interrupted = Thread.interrupted();
        try {
            if (!process.waitFor(GRACE.toNanos(), TimeUnit.NANOSECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException again) {
            interrupted = true;
            process.destroyForcibly();
        }
        children.stream().filter(ProcessHandle::isAlive).forEach(ProcessHandle::destroyForcibly);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Thread reading(String what, InputStream stream, Consumer<String> lines) {
        var thread = new Thread(() -> readLines(stream, lines), what);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void readLines(InputStream stream, Consumer<String> lines) {
        try (var reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.accept(line);
            }
        } catch (IOException closed) {
            // Killing a program closes its stream, which counts as the end of its output.
            lines.accept("");
        }
    }

    /** Waits for a reader with a timeout, because a daemonized child may keep the pipe open. */
    private static void join(Thread reader) {
        try {
            reader.join(GRACE.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
