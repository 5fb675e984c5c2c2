package aeterna.chaos.cli;

import aeterna.chaos.model.Problem;
import aeterna.chaos.report.Reports;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares a run with the baseline. */
@Command(
        name = "gate",
        description = "Compare a run with the baseline, and fail on a regression.",
        footer = {
            "",
            "A regression is a worse verdict, a lower pass rate or a longer time. Promises are matched by id. The"
                    + " gate passes only with enough trials, and prints the smallest slowdown that they could detect.",
            "Exit codes: 0 passed, 1 regression, 2 usage or environment error, or the runs are not comparable, 3 a"
                    + " required experiment is missing or lacks evidence."
        })
final class GateCommand implements Callable<Integer> {
    private final CliContext cliContext;
    private final Reports reports;

    @Mixin
    private RunArgument run;

    @Mixin
    private GateOptions gate;

    @Option(
            names = "--require",
            paramLabel = "SCENARIO",
            description =
                    "A scenario that the run must cover, named as in ./chaos run or in the report. Repeatable (default:"
                            + " every experiment in the baseline).")
    private List<String> selection = List.of();

    GateCommand(CliContext cliContext, Reports reports) {
        this.cliContext = cliContext;
        this.reports = reports;
    }

    @Override
    public Integer call() {
        var policy = gate.policy(cliContext.home());
        var report = run.report(reports);
        var required = new TreeSet<>(policy.baseline().scenarios().keySet());
        if (!selection.isEmpty()) {
            var known = new TreeSet<>(required);
            report.histories()
                    .forEach(history -> known.add(history.began().setting().scenario()));
            required.clear();
            selection.forEach(name -> required.addAll(experiments(name, known)));
        }
        return GateOptions.compare(policy, report, required, cliContext.console());
    }

    /** The catalogue does not know the experiments of a custom stack, so those are looked up in the baseline and the run. */
    private static List<String> experiments(String name, Set<String> known) {
        try {
            return Catalogue.onClassPath().chosen(List.of(name)).stream()
                    .map(Catalogue.Case::toString)
                    .toList();
        } catch (Problem notInCatalogue) {
            var found = known.stream()
                    .filter(one -> Stream.of(one, one.substring(one.indexOf('.') + 1))
                            .anyMatch(form ->
                                    form.equals(name) || form.startsWith(name + ".") || form.startsWith(name + "[")))
                    .toList();
            if (found.isEmpty()) {
                throw notInCatalogue;
            }
            return found;
        }
    }
}
