package aeterna.chaos.wiring.watcher;

import aeterna.chaos.image.ImageMode;
import aeterna.chaos.journal.OrphanHealer;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Environment;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.testbed.LocalTestbeds;
import java.io.IOException;
import java.nio.file.Path;

/** The watcher's process: waits for the end of its standard input, which is the end of the process that it watches. */
public final class WatcherMain {
    /** What it says once it watches, and all it ever says on standard output. */
    static final String WATCHING = "watching";

    private WatcherMain() {}

    /** Watches until what it watches is gone and everything is undone. */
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
                line -> System.err.println(time.wallTime() + " (process " + arguments[2] + " ended) " + line));
        // Now, not later: what classes are loaded from may have been compiled anew by then.
        orphanHealer.rehearse(testbed);
        System.out.println(WATCHING);
        awaitEnd();
        var undone = orphanHealer.keep(testbed);
        // Past the libraries' own hooks: what Testcontainers clears away at an exit is not the watcher's business, nor
        // its log's.
        Runtime.getRuntime().halt(undone ? 0 : 1);
    }

    private static void awaitEnd() throws IOException {
        var ignored = new byte[64];
        int read;
        do {
            read = System.in.read(ignored);
        } while (read >= 0);
    }
}
