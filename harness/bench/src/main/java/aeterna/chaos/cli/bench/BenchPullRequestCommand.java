package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.UpgradeFloor;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.report.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Compares the time in which two versions of the harness decide one gate. */
@Command(
        name = "pull-request",
        description = "Measure the time to a gate's verdict, in turns with another version of the harness.",
        footer = {
            "",
            "Both versions get the same arguments. Version 1.2.0 builds no image, so name both with --image and --against-image."
                    + " Run the gate once before, and stop other programs. The runs go to reports/bench/.",
            "Exit code: 0 all runs had the same result, 1 they did not, 2 usage or environment error."
        })
@Example(does = "Compare with another checkout", with = "../old/chaos -- --stack stack.yaml --against main")
final class BenchPullRequestCommand extends Comparison<BenchPullRequestCommand.TimedGate> {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "ARGUMENT",
            description = "The arguments of run, after --.")
    private List<String> arguments;

    record TimedGate(int exitCode, Duration took, Optional<Duration> floor) {
        double seconds() {
            return took.toMillis() / 1e3;
        }
    }

    @Override
    public Integer call() {
        var runs = inTurns();
        out().println("seconds             this   other   ratio");
        row("to the verdict", runs, TimedGate::seconds);
        for (var gate : runs.ours()) {
            gate.floor()
                    .ifPresent(floor -> out().printf(
                                    Locale.ROOT,
                                    "%.0f s are %.2f times the floor of %d s%n",
                                    gate.seconds(),
                                    gate.seconds() / floor.toSeconds(),
                                    floor.toSeconds()));
        }
        var codes = Stream.concat(runs.ours().stream(), runs.theirs().stream())
                .map(TimedGate::exitCode)
                .toList();
        return exitCode(target(codes.stream().distinct().count() == 1, "equal exit codes: " + codes));
    }

    @Override
    TimedGate measure(Path launcher, Path reports) {
        var run = Invocation.of(launcher.toString(), "run", "--reports=" + reports)
                .and(arguments);
        var began = clock().nanos();
        var exitCode = programs().run(run, out()::println);
        var took = clock().since(began);
        var history = new RunDirectory(reports.resolve("latest")).history();
        if (!Files.exists(history)) {
            throw new Problem("`" + run + "` gave no verdict", "See its output above.");
        }
        return new TimedGate(exitCode, took, UpgradeFloor.of(HistoryFile.read(history)));
    }
}
