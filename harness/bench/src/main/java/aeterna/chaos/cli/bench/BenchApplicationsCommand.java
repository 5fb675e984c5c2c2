package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.simulation.http.AppExperiment;
import aeterna.chaos.simulation.http.GeneratedApp;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how many generated web applications get the right verdict. */
@Command(
        name = "applications",
        description = "Check that generated web applications get the correct verdict.",
        footer = {
            "",
            "The applications and the clock are simulated, so it needs no Docker.",
            "Exit code: 0 every target met, 1 one missed, 2 usage or environment error."
        })
@Example(does = "Judge one application again", with = "--seed 4711 --count 1")
final class BenchApplicationsCommand extends Benchmark {
    @Option(
            names = "--count",
            paramLabel = "COUNT",
            description = "The number of applications (default: ${DEFAULT-VALUE}).",
            defaultValue = "3000")
    private int count;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            description = "The seed of the first application. The others follow it (default: ${DEFAULT-VALUE}).",
            defaultValue = "1")
    private long seed;

    private record JudgedApp(Verdict right, Verdict verdict) {}

    @Override
    public Integer call() throws IOException {
        requireAtLeast(1, "--count", count);
        var runs = new SimulatedRuns(Files.createDirectories(results().resolve("applications")));
        var verdicts = IntStream.range(0, count)
                .parallel()
                .mapToObj(number -> judge(seed + number, runs))
                .collect(Collectors.groupingBy(
                        JudgedApp::right, Collectors.mapping(JudgedApp::verdict, Collectors.toList())));
        var sound = verdicts.getOrDefault(Verdict.HELD, List.of());
        var defective = verdicts.getOrDefault(Verdict.BROKEN, List.of());
        var limited = verdicts.getOrDefault(Verdict.VOID, List.of());
        var met = List.of(
                share(defective, "with a defect", Verdict.HELD, 0),
                share(defective, "with a defect", Verdict.VOID, 10),
                share(sound, "without a defect", Verdict.BROKEN, 1),
                share(sound, "without a defect", Verdict.VOID, 3),
                share(limited, "whose quota the client uses up", Verdict.BROKEN, 0));
        return exitCode(!met.contains(false));
    }

    private JudgedApp judge(long own, SimulatedRuns runs) {
        var app = GeneratedApp.of(own);
        var judged = AppExperiment.run(app, runs).judged();
        if (count == 1 || judged.verdict() != app.rightVerdict()) {
            out().printf("Seed %d is %s: %s%n  %s%n", own, judged.verdict(), judged.because(), app);
        }
        return new JudgedApp(app.rightVerdict(), judged.verdict());
    }

    private boolean share(List<Verdict> verdicts, String kind, Verdict wrong, int mostPercent) {
        var found = Collections.frequency(verdicts, wrong);
        return target(
                100L * found <= (long) mostPercent * verdicts.size(),
                found + " of " + verdicts.size() + " applications " + kind + " are " + wrong + " (at most "
                        + mostPercent + " %)");
    }
}
