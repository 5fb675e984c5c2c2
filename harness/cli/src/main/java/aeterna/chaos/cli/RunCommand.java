package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.GroupedOptions;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExistingClusterOptions;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.cli.options.ReleaseOptions;
import aeterna.chaos.cli.options.RemainingOptions;
import aeterna.chaos.cli.options.ReportsOption;
import aeterna.chaos.cli.options.StackOptions;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.junit.ScenarioRun;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.ShardProgress;
import aeterna.chaos.wiring.ShardRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs scenarios or faults. {@code docs/project/architecture.md} follows a run from this command to its report. */
@Command(
        name = "run",
        description = "Run scenarios or faults against the stack under load, and report the verdicts.",
        footer = {
            "",
            "Creates the testbed and deploys the stack if necessary. The testbed keeps running; ./chaos down removes"
                    + " it.",
            "Exit code: 0 all verdicts as expected, 1 an unexpected verdict or a regression (--gate), 2 usage or"
                    + " environment error, 3 an experiment was VOID or unproven (--gate) and none was BROKEN."
        })
@Example(does = "Test your stack", with = "--stack stack.yaml")
@Example(does = "Reproduce one experiment", with = "--stack stack.yaml 'kill-pod-abruptly[web]' --seed 42")
@Example(does = "Repeat each BROKEN experiment with its fix", with = "--stack stack.yaml --try-fix")
@Example(
        does = "Test the upgrade from the branch main, and compare with it",
        with = "--stack stack.yaml --against main")
@Example(does = "Run the shortest scenarios of the built-in stack", with = "smoke")
public final class RunCommand implements Callable<Integer>, GroupedOptions {
    private final CliContext cliContext;

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private StackOptions stack;

    @Mixin
    private RunSelection selection;

    @Mixin
    private ExistingClusterOptions context;

    @Mixin
    private ReportsOption reports;

    @Mixin
    private Prerequisites prerequisites;

    @Mixin
    private ReleaseOptions release;

    @Mixin
    private RemainingOptions options;

    public RunCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public List<OptionSection> sections() {
        return Stream.of(RunOption.HelpSection.values())
                .map(section -> new OptionSection(section.title(), names(section, false), names(section, true)))
                .toList();
    }

    private static List<String> names(RunOption.HelpSection section, boolean advanced) {
        return Stream.of(RunOption.values())
                .filter(option -> option.section() == section && option.form().isAdvanced() == advanced)
                .map(option -> option.form().name())
                .toList();
    }

    @Override
    public Integer call() {
        var wanted = wanted();
        var plan = testbed.harness(cliContext).plan(wanted);
        var selected = selection.scenarios(plan);
        var request = request(wanted, selected);
        if (selected.isEmpty()) {
            request.faultSelection().planned(plan.faults(), request.testbed().topology());
        }
        if (request.shard().filter(ShardRequest::idle).isPresent()) {
            return ShardProgress.finishIdle(request, cliContext.clock(), cliContext.out()::println)
                    .exitCode();
        }
        var scenarios = selected.stream()
                .filter(one -> request.shard()
                        .filter(part -> part.excludes(one.toString()))
                        .isEmpty())
                .toList();

        if (!context.isGiven()) {
            prerequisites.complete(cliContext);
        }
        List<DiscoverySelector> selectors = selected.isEmpty()
                ? List.of(DiscoverySelectors.selectClass(EveryFault.class))
                : scenarios.stream().map(Catalogue.Case::selector).toList();
        var result = ScenarioRun.of(request, selectors);
        if (request.trials().dryRun()) {
            return previewed(result.histories());
        }
        return request.trials()
                .gate()
                .map(policy -> worst(gate(policy, scenarios, result), result.exitCode()))
                .orElseGet(result::exitCode);
    }

    int gate(GatePolicy policy, List<Catalogue.Case> scenarios, RunResult result) {
        return new RunGate(policy, cliContext.console())
                .after(result, scenarios.stream().map(Catalogue.Case::toString).toList(), selection.narrowed())
                .map(GateResult::exitCode)
                .orElse(ExitCode.OK);
    }

    /** A proven failure outranks a lack of evidence. */
    static int worst(int gateCode, int runCode) {
        return gateCode == ExitCode.MISSED || runCode == ExitCode.OK ? gateCode : runCode;
    }

    /** The stack that the options select. Refuses options that contradict each other. */
    private StackRequest wanted() {
        selection.validate(context.isGiven());
        context.validate();
        var wanted = selection.stack(cliContext.home(), stack, testbed).withChart(release.chart());
        return context.applyTo(wanted, cliContext.environment());
    }

    /**
     * The run that the options describe.
     *
     * @param scenarios the selected scenarios; none for a run of faults
     */
    public RunRequest request(List<Catalogue.Case> scenarios) {
        return request(wanted(), scenarios);
    }

    private RunRequest request(StackRequest wanted, List<Catalogue.Case> scenarios) {
        var home = cliContext.home();
        var whole = new RunRequest(
                home,
                context.applyTo(testbed.request(cliContext, wanted.profile())),
                testbed.mode(),
                wanted,
                TrialRequest.of(options.values(), home, context.unconfirmed()),
                ReportRequest.of(reports.or(cliContext.reports()), options.values()),
                selection.faults(),
                scenarios.stream().map(one -> DurationText.parse(one.usually())).toList());
        return selection.shard(whole.selectedBy(cliContext.selectionOptions()), scenarios, testbed.harness(cliContext));
    }

    /** Prints the targets of each fault. Returns 2 if a fault has no target or exceeds its blast radius, and otherwise 0. */
    private int previewed(List<History> histories) {
        var out = cliContext.out();
        var code = 0;
        for (var history : histories) {
            var hit = history.first(Entry.Previewed.class).map(Entry.Previewed::hit);
            out.println(history.began().setting().scenario() + ": "
                    + hit.filter(victims -> context.isGiven())
                            .map(victims -> String.join(", ", victims.pods()))
                            .orElse(history.judged().because()));
            code = hit.isPresent() ? code : 2;
        }
        if (context.isGiven()) {
            out.println("Nothing was touched. Add --yes --seed "
                    + histories.get(0).began().setting().seed() + " to inject these faults, one at a time.");
        }
        return code;
    }
}
