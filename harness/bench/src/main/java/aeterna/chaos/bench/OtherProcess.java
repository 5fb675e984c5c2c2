package aeterna.chaos.bench;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.AsyncResults;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A part of a measurement in a process of its own, with this process's own Java options; closing it ends it. */
public final class OtherProcess implements AutoCloseable {
    private static final Duration LEAVING = Duration.ofSeconds(10);

    private final String name;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Thread thread;

    private OtherProcess(String name, Programs programs, Invocation invocation) {
        this.name = name;
        thread = new Thread(() -> run(programs, invocation), name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Starts a process.
     *
     * @param main its entry point, which must call {@link #endWithItsParent()}
     */
    static OtherProcess start(Programs programs, Class<?> main, Object... arguments) {
        return start(programs, List.of(), main, arguments);
    }

    /**
     * Starts a process at high priority if permitted. A starved reference server would be down for longer than it reports.
     *
     * @param main its entry point, which must call {@link #endWithItsParent()}
     */
    static OtherProcess startAhead(Programs programs, Class<?> main, Object... arguments) {
        var ahead = List.of("nice", "-n", "-10");
        var asked = programs.capture(Invocation.of("nice", "-n", "-10", "nice").atMost(LEAVING));
        var permitted = asked.ok() && asked.out().strip().equals("-10");
        return start(programs, permitted ? ahead : List.of(), main, arguments);
    }

    private static OtherProcess start(Programs programs, List<String> before, Class<?> main, Object... arguments) {
        var options = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // The JDK's HTTP server would otherwise hold each small answer back for 40 ms.
        options.add("-Dsun.net.httpserver.nodelay=true");
        var command = java(options, main, List.of(arguments)).command();
        return new OtherProcess(
                main.getSimpleName(), programs, Invocation.of(before).and(command));
    }

    /** Runs a main class with this process's Java and class path. */
    public static Invocation java(List<String> options, Class<?> main, List<?> arguments) {
        var java = Path.of(System.getProperty("java.home"), "bin", "java");
        return Invocation.of(java.toString())
                .and(options)
                .and(List.of("-cp", System.getProperty("java.class.path"), main.getName()))
                .and(arguments.stream().map(Object::toString).toList());
    }

    /** Called by the child: halts when the parent process exits. */
    static void endWithItsParent() {
        var parent = ProcessHandle.current().parent();
        if (parent.isEmpty()) {
            Runtime.getRuntime().halt(1);
            return;
        }
        var _ = parent.get().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    }

    private void run(Programs programs, Invocation invocation) {
        try {
            int exitCode = programs.run(invocation, lines::add);
            lines.add("ended with exit code " + exitCode);
        } catch (CancellationException closed) {
            lines.add("ended");
        } catch (Problem notStarted) {
            lines.add(notStarted.getMessage());
        }
    }

    String line(Duration within) {
        var line = AsyncResults.result(
                () -> lines.poll(within.toNanos(), TimeUnit.NANOSECONDS), name + ": interrupted while waiting for it");
        if (line == null) {
            throw new Problem(
                    name + " printed nothing for " + within.toSeconds() + " s",
                    "Check whether the machine is overloaded.");
        }
        return line;
    }

    /** An error with an unexpected line and the output after it. */
    Problem complaint(String line) {
        return new Problem(
                name + " printed: " + line
                        + lines.stream().map(more -> "\n  " + more).collect(Collectors.joining()),
                "Run it again. If the error repeats, it is a bug in the harness.");
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(LEAVING.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
