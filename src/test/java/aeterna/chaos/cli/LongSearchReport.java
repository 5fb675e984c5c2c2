package aeterna.chaos.cli;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Hold;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.mutation.When;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ReportFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A program that writes the report of a long simulated search to a directory, and prints the number of its histories. */
final class LongSearchReport {
    private LongSearchReport() {}

    public static void main(String[] arguments) throws IOException {
        var directory = Path.of(arguments[0]);
        var folder = new RunDirectory(directory.resolve("run"));
        store(directory, folder, Integer.parseInt(arguments[1]));
        var report = Report.read(folder);
        new ConsoleResults(TextLayout.UNWRAPPED, true, line -> {}).finish(report);
        ReportFiles.write(report);
        System.out.println(report.histories().size() + " histories");
    }

    /** Stores copies of one failover. */
    private static void store(Path directory, RunDirectory folder, int runs) throws IOException {
        var history = new SimulatedRuns(directory)
                .trials(
                        1,
                        simulation -> simulation
                                .hold(Hold.holdFor(Duration.ofSeconds(50)))
                                .store()
                                .askedEvery(Duration.ofMillis(38))
                                .refuses(When.between(0, 10)))
                .get(0);
        var first = history.began();
        try (var file = HistoryFile.open(folder.history())) {
            for (var run = 0; run < runs; run++) {
                var recording = file.begin(new Entry.Began(
                        first.at(),
                        first.wallTime(),
                        first.setting(),
                        "schedule-" + (run + 1),
                        first.fault(),
                        first.hold(),
                        first.promises()));
                history.entries().stream().skip(1).forEach(recording::record);
                if (recording.failure().isPresent()) {
                    throw recording.failure().get();
                }
            }
        }
    }
}
