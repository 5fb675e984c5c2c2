package aeterna.chaos.bench;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.time.CpuTimes;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Measures how many of this machine's CPUs are busy during one experiment of any version of the harness. */
public record CpuBench(Programs programs, Timekeeper time, PrintStream out) {
    private static final Duration SAMPLE = Duration.ofMillis(500);

    /** The part of the warm-up that is measured. */
    private static final Duration BASELINE = JudgeSettings.DEFAULT.baseline();

    /** The mean number of busy CPUs in each part of an experiment. */
    public record BusyCpus(double beforeFault, double duringFault, double afterFault) {}

    /** Runs the command, which must write one experiment with a held fault into that directory of reports. */
    public BusyCpus measure(Invocation run, Path reports) {
        var samples = new ConcurrentSkipListMap<Instant, CpuTimes>();
        try (var sampling = time.poll(
                SAMPLE,
                SAMPLE.multipliedBy(10),
                () -> CpuTimes.read(Path.of("/proc/stat"), time.nanos()),
                times -> samples.put(time.wallTime(), times),
                (why, first) -> {})) {
            programs.run(run, out::println);
        }
        var file = new RunDirectory(reports.resolve("latest")).history();
        var history = (Files.exists(file) ? HistoryFile.read(file) : List.<History>of())
                .stream()
                        .filter(attempt -> attempt.healedAt().isPresent() && !samples.isEmpty())
                        .findFirst()
                        .orElseThrow(() -> new Problem(
                                "`" + run + "` gave no measurement",
                                "See its output above. This benchmark needs Linux and a local Docker."));
        return of(history, samples, Runtime.getRuntime().availableProcessors());
    }

    static BusyCpus of(History history, NavigableMap<Instant, CpuTimes> samples, int cpus) {
        var began = history.began();
        var warm = history.began(Phase.INJECT).orElseThrow();
        var marks = LongStream.of(
                        warm - BASELINE.toNanos(),
                        warm,
                        history.removalBegan().orElseThrow(),
                        history.began(Phase.READ_BACK).orElseThrow())
                .mapToObj(moment -> samples.floorEntry(began.wallTime().plusNanos(moment - began.at()))
                        .getValue())
                .toList();
        var busy = IntStream.range(1, marks.size())
                .mapToDouble(end ->
                        cpus * (1 - marks.get(end).share(marks.get(end - 1), times -> times.idle() + times.stolen())))
                .toArray();
        return new BusyCpus(busy[0], busy[1], busy[2]);
    }
}
