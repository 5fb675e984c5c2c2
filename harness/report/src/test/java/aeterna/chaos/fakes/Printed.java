package aeterna.chaos.fakes;

import aeterna.chaos.console.Console;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.model.History;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ConsoleSummary;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What the console shows of a run. */
public final class Printed {
    private Printed() {}

    /** As in a CI log. */
    public static String of(List<History> histories) {
        return String.join("\n", lines(report(histories), TextLayout.UNWRAPPED, false));
    }

    /** A console that is no terminal. */
    public static Console console(OutputStream out) {
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new Console(stream, stream, false, 100);
    }

    public static Report report(List<History> histories) {
        return new Report(new RunDirectory(Path.of("/project/reports/latest")), histories, List.of());
    }

    public static List<String> lines(Report report, TextLayout layout, boolean verbose) {
        var lines = new ArrayList<String>();
        new ConsoleResults(layout, verbose, lines::add).finish(report);
        lines.addAll(ConsoleSummary.of(report, Duration.ZERO, layout, Path.of("/project")));
        return lines;
    }
}
