package aeterna.chaos.cli;

import aeterna.chaos.bench.AuditBench;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long an audit takes. */
@Command(
        name = "audit",
        description = "Measure how long ./chaos audit takes for 200 manifests, beside a loop of known length.",
        footer = {
            "",
            "Needs neither engine nor cluster. Raw results go to reports/bench/.",
            "Exit code: 0 the target is met, 1 it is missed, 2 usage or environment."
        })
final class BenchAuditCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final CliContext cliContext;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "How often (default: ${DEFAULT-VALUE}).")
    private int rounds;

    BenchAuditCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        if (rounds < 1) {
            throw new Problem("--rounds is " + rounds, "Measure at least one round.");
        }
        var results = cliContext.benches();
        var manifests = results.resolve("audit-manifests");
        var audit = Invocation.of(cliContext.launcher().toString(), "audit", manifests.toString())
                .atMost(PATIENCE);
        var met = new AuditBench(
                        () -> audit(audit),
                        manifests,
                        cliContext.clock(),
                        cliContext.console().out())
                .run(rounds, results);
        return met ? ExitCode.OK : ExitCode.MISSED;
    }

    private void audit(Invocation audit) {
        var output = cliContext.programs().capture(audit);
        // The manifests have flaws on purpose.
        if (output.exitCode() != ExitCode.FOUND) {
            throw new Problem("the audit did not find what is there: " + output.err(), "Run `" + audit + "` by hand.");
        }
    }
}
