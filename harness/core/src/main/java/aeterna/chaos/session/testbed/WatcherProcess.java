package aeterna.chaos.session.testbed;

import aeterna.chaos.fault.catalog.CustomFault;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.DetachedProcess;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the watcher in a separate JVM, and restarts it if it has exited. After {@link #close} the watcher rolls back any active fault
 * and exits. Thread-safe.
 */
public final class WatcherProcess implements Watcher {
    private static final Duration START = Duration.ofSeconds(60);

    /** The watcher is mostly idle, so it needs little memory and no optimizing compiler. */
    private static final List<String> SMALL = List.of(
            "-Xms8m",
            "-Xmx64m",
            "-Xss512k",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-Duser.language=en");

    /**
     * Suppresses the JVM's warning about a stale class archive, which would precede the readiness line, and SLF4J's warning about a
     * missing provider, which the next run would print.
     */
    private static final List<String> QUIET =
            List.of("-Xlog:disable", "-Xlog:all=error:stderr", "-Dslf4j.internal.verbosity=ERROR");

    private final Path home;
    private final String testbed;
    private final Path log;
    private final Programs programs;
    private final Timekeeper time;
    private DetachedProcess running;
    private boolean watching;

    public WatcherProcess(Path home, String testbed, Path log, Programs programs, Timekeeper time) {
        this.home = home;
        this.testbed = testbed;
        this.log = log;
        this.programs = programs;
        this.time = time;
    }

    @Override
    public synchronized void start() {
        if (running == null || !running.alive()) {
            watching = false;
            running = DetachedProcess.start(programs, command(), log);
        }
    }

    /** A test runner may load custom faults from the module path or with a class loader of its own. */
    static String classPath() {
        var extensions = FaultCatalog.load().all().stream()
                .filter(CustomFault.class::isInstance)
                .map(fault ->
                        fault.getClass().getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())).toString());
        return Stream.concat(Stream.of(System.getProperty("java.class.path")), extensions)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private List<String> command() {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SMALL);
        command.addAll(QUIET);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("-XX:SharedArchiveFile="))
                .forEach(command::add);
        command.addAll(List.of(
                "-cp",
                classPath(),
                WatcherMain.class.getName(),
                home.toString(),
                testbed,
                Long.toString(ProcessHandle.current().pid())));
        return command;
    }

    @Override
    public synchronized void requireWatching() {
        start();
        if (watching) {
            return;
        }
        String said;
        try {
            said = time.within(START, running::line);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while the watcher started", "Run the command again.", stopped);
        } catch (Exception silent) {
            throw notWatching(silent);
        }
        watching = WatcherMain.WATCHING.equals(said);
        if (!watching) {
            throw notWatching(null);
        }
    }

    private Problem notWatching(Exception cause) {
        return new Problem(
                "the watcher process, which rolls faults back if the harness dies, did not start",
                "See " + log + ". No fault is injected without the watcher.",
                cause);
    }

    @Override
    public synchronized void close() {
        if (running != null) {
            running.close();
        }
    }
}
