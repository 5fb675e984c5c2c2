package aeterna.chaos.session.testbed;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.journal.OrphanHealer;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Environment;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;

/** The watcher process. Its standard input closes when the watched process exits. */
public final class WatcherMain {
    /** Signals readiness. This is the only line on standard output. */
    static final String WATCHING = "watching";

    private WatcherMain() {}

    /** Returns when the watched process has exited and its faults are rolled back. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var testbed = arguments[1];
        var time = Timekeeper.system();
        var environment = Environment.ofProcess();
        var testbeds = new LocalTestbeds(
                Path.of(arguments[0]),
                ImageMode.OFFLINE,
                new SystemPrograms(environment.getOrDefault("PATH", "")),
                environment);
        var orphanHealer = new OrphanHealer(
                testbeds.journal(testbed, time, Watcher.none()),
                testbeds.provider(Progress.none()),
                time,
                line -> System.err.println(time.wallTime().truncatedTo(ChronoUnit.SECONDS) + " (process " + arguments[2]
                        + " ended) " + line));
        // Load the classes now, because they may be recompiled before they are needed.
        orphanHealer.rehearse(testbed);
        System.out.println(WATCHING);
        System.in.transferTo(OutputStream.nullOutputStream());
        var undone = orphanHealer.keep(testbed);
        // Skip the libraries' shutdown hooks: Testcontainers' cleanup must not run or log here.
        Runtime.getRuntime().halt(undone ? 0 : 1);
    }
}
