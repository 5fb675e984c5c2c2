package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.GateOptions;
import aeterna.chaos.cli.options.RunArgument;
import aeterna.chaos.cli.options.VerboseOption;
import aeterna.chaos.cli.parallel.MergedSearch;
import aeterna.chaos.console.Console;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ElleExport;
import aeterna.chaos.report.shard.ShardSet;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunReporter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Regenerates the reports of a run from its history, or merges the shards of a run. */
@Command(
        name = "report",
        description = "Regenerate a run's report from its history, or merge the shards of a run.",
        footer = {
            "",
            "Writes report.html, summary.md, summary.json, junit.xml, metrics.prom and allure-results/ to the run's directory.",
            "",
            "Exit codes: 0 written, 2 usage error or a damaged history (the readable part is still reported), 3 a"
                    + " merged run is incomplete.",
            "Exit codes with --merge: 0 all as expected, 1 an unexpected verdict or a regression, 2 usage error or"
                    + " mismatched shards, 3 a shard is missing or unfinished, or a result is VOID or lacks evidence."
        })
@Example(does = "Show the latest run again")
@Example(does = "Combine the shards below a directory, and apply the gate", with = "--merge shards/ --gate")
final class ReportCommand implements Callable<Integer> {
    private final CliContext cliContext;
    private final Console console;

    @Mixin
    private RunArgument run;

    @Option(
            names = "--merge",
            arity = "1..*",
            paramLabel = "DIR",
            description =
                    "Merge the runs of ./chaos run or explore --shard I/N into a new run, and report it. Each DIR is a shard's"
                            + " directory or contains such directories.")
    private List<Path> shards = List.of();

    @Option(
            names = "--gate",
            description =
                    "With --merge: apply the gate to the merged run. Implied by --baseline, --margin or --max-slowdown,"
                            + " or if a shard ran with --gate.")
    private boolean gated;

    @Option(
            names = "--export-elle",
            paramLabel = "DIR",
            description =
                    "Also write the reads and registers to a new or empty directory, as one JSON history per key for"
                            + " elle-cli --model cas-register.")
    private Path elle;

    @Mixin
    private GateOptions gate;

    @Mixin
    private VerboseOption verbose;

    ReportCommand(CliContext cliContext) {
        this.cliContext = cliContext;
        console = cliContext.console();
    }

    @Override
    public Integer call() {
        if (!shards.isEmpty()) {
            return merge();
        }
        if (gated || gate.request().isGiven()) {
            throw new Problem(
                    "--gate and its options require --merge",
                    "To compare a stored run with the baseline, use ./chaos gate.");
        }
        var report = run.report(cliContext.reports());
        write(report, false);
        report.damage().forEach(console::say);
        var completeness = completeness(report.incomplete());
        return report.damage().isEmpty() ? completeness : ExitCode.PROBLEM;
    }

    private int merge() {
        if (run.isGiven()) {
            throw new Problem("--merge cannot be combined with a run name", "Put every directory after --merge.");
        }
        var found = ShardSet.read(shards);
        if (!found.searches().isEmpty()) {
            if (gated || gate.request().isGiven() || elle != null) {
                throw new Problem(
                        "the shards of a search are merged without --gate and --export-elle",
                        "Random schedules have no baseline. Export from the merged run with a second command.");
            }
            return new MergedSearch(cliContext).report(found, found.merge(run.folder(cliContext.reports())));
        }
        var merged = found.merge(run.folder(cliContext.reports()));
        if (merged.isEmpty()) {
            completeness(found.incomplete());
            console.out().println("no report: no shard has a history");
            return ExitCode.UNPROVEN;
        }
        var report = merged.get();
        var gateFollows = gated || gate.request().isGiven() || found.gated();
        write(report, gateFollows);
        var code = RunCommand.worst(Tally.of(report.histories()).exitCode(), completeness(report.incomplete()));
        if (!gateFollows) {
            return code;
        }
        // The shards may have had a baseline or a margin that this command was not given.
        var ofShards = gate.request().isGiven() ? List.<GateResult>of() : found.gateResults();
        var policy = gate.request().policy(cliContext.home(), report.folder());
        var described = new RunReporter(cliContext.home())
                .describe(report, Catalogue.onClassPath().names(), Optional.of(policy));
        var result = new RunGate(policy, console)
                .apply(described, new GateScope(found.selection(), found.narrowed(), false), ofShards);
        return RunCommand.worst(result.exitCode(), code);
    }

    private void write(Report report, boolean gateFollows) {
        RunReporter.publish(
                new RunReporter(cliContext.home())
                        .describe(report, Catalogue.onClassPath().names(), Optional.empty()),
                console,
                new ConsoleResults(console.layout(), verbose.isOn(), console.out()::println),
                gateFollows);
        if (elle != null) {
            console.out()
                    .println("histories for elle-cli: " + ElleExport.write(report.histories(), elle) + " in " + elle);
        }
    }

    private int completeness(List<String> incomplete) {
        incomplete.forEach(line -> console.out().println("INCOMPLETE: " + line));
        return incomplete.isEmpty() ? ExitCode.OK : ExitCode.UNPROVEN;
    }
}
