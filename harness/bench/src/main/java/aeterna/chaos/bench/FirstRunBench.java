package aeterna.chaos.bench;

import aeterna.chaos.model.LastLines;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Measures the time to the first verdict, by step, from the output of {@code ./chaos run}. */
public record FirstRunBench(Programs programs, Timekeeper clock, PrintStream out) {
    /** A step's final line. Very short steps print none. */
    private static final Pattern ENDED = Pattern.compile("(.+): (?:done in|FAILED after) (\\d[\\d. hmins]*)(?::.*)?");

    /**
     * Returns the run's exit code.
     *
     * @param run runs one experiment
     * @param folder where the raw results go
     */
    public int run(Invocation run, Path folder) {
        var raw = RawResults.create(folder, "first-run", clock.wallTime());
        var began = clock.nanos();
        var took = new LinkedHashMap<String, Double>();
        var last = new LastLines();
        out.printf("%8s %8s  %s%n", "from (s)", "took (s)", "steps (some run in parallel)");
        var exitCode = programs.run(run, line -> {
            last.accept(line);
            var ended = ENDED.matcher(line);
            if (ended.matches()) {
                var seconds = DurationText.parseOrZero(ended.group(2)).toMillis() / 1e3;
                took.merge(ended.group(1), seconds, Double::sum);
                var from = Math.max(0, clock.since(began).toNanos() / 1e9 - seconds);
                out.printf("%8.0f %8.1f  %s%n", from, seconds, ended.group(1));
            }
        });
        var total = clock.since(began).toNanos() / 1e9;
        raw.add(Map.of("total (s)", total, "exit code", exitCode, "steps (s)", took));
        out.printf("%8.0f %8.1f  until the verdict; exit code %d%n", 0.0, total, exitCode);
        if (exitCode != 0) {
            out.println("The run's last lines:");
            last.lines().forEach(line -> out.println("  " + line));
        }
        out.println("raw results: " + raw.file());
        return exitCode;
    }
}
