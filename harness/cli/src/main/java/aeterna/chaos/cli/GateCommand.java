package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.GateOptions;
import aeterna.chaos.cli.options.RunArgument;
import aeterna.chaos.cli.options.StoredSelection;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.wiring.RunGate;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Applies the release gate to a stored run. */
@Command(
        name = "gate",
        description = "Check a run's promises, and compare it with its reference or the baseline.",
        footer = {
            "",
            "The gate fails on an unexpected verdict, a safety violation, a lower pass rate, or a slowdown beyond the"
                    + " margin. It prints the slowdown that the trials could have missed in each time (docs/guides/release-gate.md).",
            "Exit codes: 0 passed, 1 failed, 2 usage or environment error, or your baseline is missing or not"
                    + " comparable, 3 a required experiment is missing or lacks evidence."
        })
@Example(does = "Check the latest run")
@Example(does = "Also require every experiment of a group", with = "--require smoke")
final class GateCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Mixin
    private RunArgument run;

    @Mixin
    private GateOptions gate;

    @Option(
            names = "--require",
            paramLabel = "SCENARIO",
            description =
                    "A scenario that the run must cover, named as in ./chaos run or in the report. Repeatable (default:"
                            + " every experiment of the run and of the baseline).")
    private List<String> selection = List.of();

    GateCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        var report = run.report(cliContext.reports());
        var policy = gate.request().policy(cliContext.home(), report.folder());
        var scope = selection.isEmpty()
                ? GateScope.ALL
                : GateScope.only(StoredSelection.of(selection, report, policy.baseline()));
        return new RunGate(policy, cliContext.console()).inspect(report, scope).exitCode();
    }
}
