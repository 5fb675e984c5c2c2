package aeterna.chaos.cli.options;

import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.doctor.Host;
import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Environment;
import aeterna.chaos.process.Programs;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.report.Reports;
import aeterna.chaos.session.Home;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.ReportRequest;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The dependencies of all commands. Tests can replace each of them.
 *
 * @param home the project directory
 * @param selectionOptions the options that select the testbed and the stack; suggested commands repeat them
 */
public record CliContext(
        Path home,
        Map<String, String> environment,
        Console console,
        Timekeeper clock,
        Programs programs,
        List<String> selectionOptions) {
    public CliContext(
            Path home, Map<String, String> environment, Console console, Timekeeper clock, Programs programs) {
        this(home, environment, console, clock, programs, List.of());
    }

    /** The real dependencies. The launcher passes the project directory in the system property {@code chaos.home}. */
    public static CliContext ofProcess(String... arguments) {
        var selectionOptions = SuggestedCommands.selecting(List.of(arguments));
        Map<String, String> environment = Environment.ofProcess();
        return new CliContext(
                Home.of(System.getProperties(), environment),
                environment,
                Console.ofProcess(selectionOptions),
                Timekeeper.system(),
                new SystemPrograms(environment.getOrDefault("PATH", "")),
                selectionOptions);
    }

    public PrintStream out() {
        return console.out();
    }

    public Images images(ImageMode mode) {
        return Images.of(home, mode, programs, environment);
    }

    public Host host() {
        return Host.ofProcess(programs, environment);
    }

    public Progress progress() {
        return new ConsoleProgress(console, clock);
    }

    /** The directory of raw results of benchmarks. */
    public Path benchmarkDirectory() {
        return Home.ofResults(home).resolve(Path.of("reports", "bench"));
    }

    /** The script that started this process, or would start another one. */
    public Path launcher() {
        return Path.of(
                System.getProperty("chaos.launcher", home.resolve("chaos").toString()));
    }

    /** The directory of all runs. */
    public Reports reports() {
        return ReportRequest.reports(home, System.getProperties());
    }
}
