package aeterna.chaos.cli.bench;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.servedAgainWithin;

import aeterna.chaos.bench.FileStoreClient;
import aeterna.chaos.bench.OtherProcess;
import aeterna.chaos.bench.PeakMemory;
import aeterna.chaos.bench.PipedProgram;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ReportFiles;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.container.ContainerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a fast container client costs the harness. */
@Command(
        name = "container-client",
        description =
                "Record and judge 5,000 operations a second from a container client, and measure the harness's memory.",
        footer = {
            "",
            "Takes under a minute, and needs Linux but neither Docker nor a cluster: the client is a child process, and its store has"
                    + " a 5 s outage and one duplicated write. Targets: both are found, the rate is sustained, and the peak resident"
                    + " memory stays under 512 MB, including the report. The report goes to reports/bench/.",
            "Exit code: 0 all targets are met, 1 a target is missed, 2 usage or environment error."
        })
@Example(does = "Measure for 30 seconds", with = "--seconds 30")
final class BenchContainerClientCommand extends Benchmark {
    private static final int RATE = 5000;
    private static final long MOST_MEGABYTES = 512;
    private static final int LEAST_SECONDS = 20;
    private static final Duration OUTAGE = Duration.ofSeconds(5);
    private static final Duration TOLERANCE = Duration.ofMillis(250);
    private static final Path STATUS = Path.of("/proc/self/status");

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "30",
            description = "How long to observe after a baseline of 10 s (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Override
    public Integer call() throws IOException {
        requireAtLeast(LEAST_SECONDS, "--seconds", seconds);
        if (!Files.isReadable(STATUS)) {
            throw new Problem("this benchmark reads its memory from " + STATUS, "Run it on Linux.");
        }
        var directory = Files.createDirectories(results().resolve("container-client"));
        var began = clock().nanos();
        var met = judge(run(directory));
        ReportFiles.write(Report.read(new RunDirectory(directory)));
        var peak = PeakMemory.ownMegabytes(clock());
        met &= target(peak < MOST_MEGABYTES, "peak resident memory: " + peak + " MB of at most " + MOST_MEGABYTES);
        out().println("Took " + Words.of(clock().since(began)) + ".");
        return exitCode(met);
    }

    private History run(Path directory) throws IOException {
        var time = clock();
        var store = directory.resolve("store");
        var outage = directory.resolve("outage");
        Files.deleteIfExists(store);
        Files.deleteIfExists(outage);
        var options = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        var client = OtherProcess.java(options, FileStoreClient.class, List.of(store, outage));
        var schedule = ContainerClient.schedule(
                "store", Op.Kind.WRITE, RATE, Clients.DEFAULT_DEADLINE, Clients.DEFAULT_DEADLINE);
        var experiment = Experiment.that("a container client's operations are recorded and judged")
                .steadyWhen(SteadyCheck.named(
                        "the store is up", () -> new SteadyCheck.Look(Files.notExists(outage), "down")))
                .under(new ContainerClient("store", schedule, new PipedProgram(client.command(), time)))
                .promise(servedAgainWithin(Duration.ofSeconds(seconds)), noAcknowledgedWriteLost());
        var history = new SimulatedRuns(directory).withFault(experiment, time, () -> {
            signal(outage, true);
            time.at(time.nanos() + OUTAGE.toNanos(), () -> signal(outage, false));
        });
        Files.deleteIfExists(store);
        return history;
    }

    private static void signal(Path outage, boolean down) {
        try {
            if (down) {
                Files.createFile(outage);
            } else {
                Files.delete(outage);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    private boolean judge(History history) {
        if (history.voided().isPresent()) {
            return target(false, "the experiment is VOID: " + history.voided().get());
        }
        var client = history.clients().get(0);
        var ops = history.ops(client);
        var answered = ops.stream()
                .filter(op -> op.ok() || op.outcome() == Op.Outcome.FAIL)
                .count();
        var span = (ops.getLast().ended() - ops.get(0).scheduled()) / 1e9;
        var recovery = history.first(Finding.class).orElseThrow();
        var measured = recovery.measured().orElse(Duration.ZERO);
        var ledger = Ledger.of(history);
        var met = target(
                answered == ops.size() && answered / span >= 0.99 * RATE,
                String.format(
                        Locale.ROOT,
                        "%d of %d operations answered, %.0f a second",
                        answered,
                        ops.size(),
                        answered / span));
        met &= target(
                recovery.verdict() == Verdict.HELD
                        && measured.minus(OUTAGE).abs().compareTo(TOLERANCE) <= 0,
                "an outage of " + Words.of(OUTAGE) + " measured as " + Words.of(measured));
        met &= target(
                ledger.complete()
                        && ledger.lost().isEmpty()
                        && ledger.duplicated().size() == 1
                        && history.judged().verdict() == Verdict.BROKEN,
                ledger.acknowledged().size() + " acknowledged writes, "
                        + ledger.lost().size() + " lost, " + ledger.duplicated().size() + " duplicated of 1 planted: "
                        + history.judged().verdict());
        return met;
    }
}
