package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.mutation.When;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ReportFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.apache.commons.io.FileUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the report of a long simulated search. */
@Command(
        name = "report",
        description = "Write the report of a simulated eight-hour search.",
        footer = {
            "",
            "Set the heap with JDK_JAVA_OPTIONS=-Xmx256m. Needs 1 GB of temporary disk space, but no cluster.",
            "Exit code: 0 the report was written, 2 out of memory or invalid usage."
        })
@Example(does = "Measure the default size")
final class BenchReportCommand extends Benchmark {
    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "240",
            description = "The number of histories (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Override
    public Integer call() throws IOException {
        requireAtLeast(1, "--runs", runs);
        var directory = Files.createTempDirectory("chaos-bench-report");
        try {
            var folder = new RunDirectory(directory.resolve("run"));
            var operations = store(directory, folder);
            var began = clock().nanos();
            var report = Report.read(folder);
            var lines = new ArrayList<String>();
            new ConsoleResults(TextLayout.UNWRAPPED, true, lines::add).finish(report);
            Files.write(directory.resolve("console.txt"), lines);
            ReportFiles.write(report);
            out().println(report.histories().size() + " histories of " + operations + " operations, "
                    + Files.size(folder.history()) / 1_000_000 + " MB: reported in "
                    + Words.of(clock().since(began)) + " with a heap limit of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MiB");
            return ExitCode.OK;
        } finally {
            FileUtils.deleteDirectory(directory.toFile());
        }
    }

    /** Stores copies of one failover, and returns the number of its operations. */
    private long store(Path directory, RunDirectory folder) throws IOException {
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
        return history.all(Op.class).count();
    }
}
