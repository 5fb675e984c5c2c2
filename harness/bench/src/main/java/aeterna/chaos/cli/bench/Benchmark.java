package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@link BenchCommand}, from which it gets its dependencies. */
abstract class Benchmark implements Callable<Integer> {
    @ParentCommand
    private BenchCommand parent;

    CliContext cliContext() {
        return parent.cliContext();
    }

    Programs programs() {
        return cliContext().programs();
    }

    Timekeeper clock() {
        return cliContext().clock();
    }

    PrintStream out() {
        return cliContext().out();
    }

    /** The directory of the raw results. */
    Path results() {
        return cliContext().benchmarkDirectory();
    }

    /** Prints whether a target was met, and returns that. */
    boolean target(boolean met, String what) {
        out().println((met ? "met     " : "MISSED  ") + what);
        return met;
    }

    static void requireAtLeast(int least, String option, int value) {
        if (value < least) {
            throw new Problem(option + " is " + value, "Specify at least " + least + ".");
        }
    }

    static int exitCode(boolean met) {
        return met ? ExitCode.OK : ExitCode.MISSED;
    }
}
