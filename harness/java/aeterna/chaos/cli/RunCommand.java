package aeterna.chaos.cli;

import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.junit.ScenarioRun;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.GateResult;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Shard;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.own.ExperimentsFile;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ExperimentsRequest;
import aeterna.chaos.wiring.GateRequest;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.ShardProgress;
import aeterna.chaos.wiring.ShardRequest;
import aeterna.chaos.wiring.StackRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs scenarios or faults. {@code docs/architecture.md} follows a run from this command to its report. */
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
final class RunCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "A scenario (Class, Class.method or 'Class.method[case]'; the suffix Scenario is optional) or a"
                            + " group, such as smoke. With --faults, --stack or --experiments, a fault. Default: all"
                            + " scenarios, or the custom stack's default faults.")
    private List<String> names = List.of();

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private StackOptions stack;

    @Mixin
    private OwnStackOption own;

    @Option(
            names = "--experiments",
            paramLabel = "FILE",
            description =
                    "Run the experiments in this file (docs/experiments.md) on the built-in stack. With --stack, add"
                            + " them to the stack file's.")
    private Path experiments;

    @Mixin
    private ContextOption context;

    @Option(
            names = "--yes",
            description = "With --context: inject the faults. Without --yes the run only prints the target pods.")
    private boolean yes;

    @Option(
            names = "--probe-image",
            paramLabel = "REFERENCE",
            description = "With --context: the image of the client pods. The cluster must be able to pull it.")
    private String probeImage = "";

    @Option(
            names = "--stop-when",
            paramLabel = "'" + StopWhen.FORM + "'",
            description = "With --context: stop the run when that alert fires in Alertmanager, or that Prometheus query"
                    + " returns a result. Repeatable.")
    private List<String> stopWhen = List.of();

    @Mixin
    private Prerequisites prerequisites;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of all random choices (default: a random seed).")
    private Long seed;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description =
                    "Run only the selected scenarios that are in this group, such as smoke or gate (see ./chaos list).")
    private String group;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            defaultValue = "${sys:chaos.shard:-}",
            description = "Split the selection into N parts of about equal duration, and run part I, counted from 1."
                    + " ./chaos report --merge combines the reports.")
    private String shard;

    @Option(
            names = "--resume",
            paramLabel = "RUN",
            description = "Resume a run; 'latest' is the most recent one."
                    + " Experiments with a verdict other than VOID are skipped, and the report covers all parts.")
    private String resume;

    /** The earlier spelling of {@code --resume}. */
    @Option(names = "--into", hidden = true)
    private String into;

    @Mixin
    private ReportsOption reports;

    @Option(
            names = "--trials",
            paramLabel = "N|auto",
            description = "The number of trials of each experiment (default: 1, or auto with --gate). With auto, trials"
                    + " continue until a sequential test decides or the trial budget ends.")
    private String trials;

    @Option(
            names = "--trial-budget",
            paramLabel = "TIME",
            defaultValue = "${sys:chaos.trialBudget:-}",
            description = "With --trials auto: start no more trials of an experiment after this time (default: 45m).")
    private String trialBudget;

    @Option(
            names = "--repeat-void",
            negatable = true,
            defaultValue = "${sys:chaos.repeatVoid:-true}",
            fallbackValue = "true",
            description =
                    "Repeat a VOID trial whose cause does not depend on the outcome (default: true). The report shows"
                            + " every attempt. An attempt that missed a limit is never repeated.")
    private boolean repeatVoid;

    @Option(
            names = "--heal-after",
            paramLabel = "TIME",
            defaultValue = "${sys:chaos.healAfter:-}",
            description = "Remove the fault after TIME if clients have not recovered, then wait TIME again, or the"
                    + " promised recovery time if longer."
                    + " Minimum 60s. Default: three times the promise or the expectation's ceiling, at most 5m.")
    private String healAfter;

    @Option(
            names = "--gate",
            description = "Apply the release gate: check the promises, and compare times with the baseline if one"
                    + " matches. Implied by --baseline, --margin and --max-slowdown.")
    private boolean gated;

    @Mixin
    private GateOptions gate;

    @Option(
            names = "--push-metrics",
            paramLabel = "URL",
            defaultValue = "${sys:chaos.pushMetrics:-}",
            description = "After the run, send metrics.prom to this Pushgateway URL, such as"
                    + " http://host:9091/metrics/job/NAME. A failure to send changes no verdict.")
    private String pushMetrics;

    @Option(
            names = "--faults",
            description =
                    "Inject the named faults, or all that the stack can aim, in one experiment each (see ./chaos list"
                            + " faults).")
    private boolean faults;

    @Option(
            names = "--dry-run",
            description = "Print the targets of each fault on the running testbed, without injecting it.")
    private boolean dryRun;

    RunCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        var wanted = wanted();
        var plan = testbed.harness(cliContext).plan(wanted);
        var catalogue = plan.scenarioPackage().filter(any -> !faults).map(Catalogue::in);
        var selected = catalogue.map(all -> all.chosen(names, group)).orElse(List.of());
        var request = request(wanted, selected);
        if (catalogue.isEmpty()) {
            request.faultSelection().planned(plan.faults(), request.testbed().topology());
        }
        if (request.shard().filter(ShardRequest::idle).isPresent()) {
            return ShardProgress.finishIdle(
                            request, cliContext.clock(), cliContext.console().out()::println)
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
        var result = ScenarioRun.of(
                request,
                catalogue.isPresent()
                        ? selectors(scenarios)
                        : List.of(DiscoverySelectors.selectClass(EveryFault.class)));
        if (request.trials().dryRun()) {
            return previewed(result.histories());
        }
        return request.trials()
                .gate()
                .map(policy -> worst(gate(policy, scenarios, result), result.exitCode()))
                .orElseGet(result::exitCode);
    }

    int gate(GatePolicy policy, List<Catalogue.Case> scenarios, RunResult result) {
        return new RunGate(policy, cliContext.console().out()::println)
                .after(result, scenarios.stream().map(Catalogue.Case::toString).toList(), narrowed())
                .map(GateResult::exitCode)
                .orElse(ExitCode.OK);
    }

    /** A proven failure outranks a lack of evidence. */
    static int worst(int gateCode, int runCode) {
        return gateCode == ExitCode.MISSED || runCode == ExitCode.OK ? gateCode : runCode;
    }

    /** On the built-in stack, faults and a file's experiments replace the scenarios, so they are a selection too. */
    private boolean narrowed() {
        return !names.isEmpty() || group != null || (!own.isGiven() && (faults || experiments != null));
    }

    private static List<DiscoverySelector> selectors(List<Catalogue.Case> scenarios) {
        return scenarios.stream().map(Catalogue.Case::selector).toList();
    }

    /** The stack that the options select. Refuses options that contradict each other. */
    private StackRequest wanted() {
        if (experiments != null && (group != null || (faults && !own.isGiven()))) {
            throw new Problem(
                    (group != null ? "--group" : "--faults") + " cannot select among the experiments of a file",
                    "Omit it, and name the experiments.");
        }
        if (group != null && (own.isGiven() || faults)) {
            throw new Problem(
                    "--group selects scenarios, but " + (faults ? "--faults" : "--stack") + " runs faults",
                    "Omit --group, and name the faults. `./chaos list faults` with the same --stack shows them.");
        }
        if ((yes || !stopWhen.isEmpty()) && !context.isGiven()) {
            throw new Problem(
                    (yes ? "--yes" : "--stop-when") + " applies only to an existing cluster",
                    "Specify the cluster with --context NAME.");
        }
        if (yes && probeImage.isBlank()) {
            throw new Problem(
                    "the image of the client pods is not specified",
                    "Add --probe-image with an image that the cluster can pull (docs/existing-clusters.md).");
        }
        var part = Shard.parse(shard);
        if (part.isPresent() && context.isGiven()) {
            throw new Problem(
                    "--shard cannot be used with --context: the shards would inject their faults into one cluster at"
                            + " the same time",
                    "Omit --shard.");
        }
        var home = cliContext.home();
        var added = Optional.ofNullable(experiments).map(ExperimentsFile::read);
        var tested = own.request(stack, names, added).orElseGet(() -> stack.request(home, testbed.flavours(home)));
        return context.of(
                added.map(file -> tested.running(new ExperimentsRequest(file, names)))
                        .orElse(tested),
                probeImage,
                stopWhen,
                cliContext.environment());
    }

    private String resumedRun() {
        if (resume != null && into != null) {
            throw new Problem("--into is the earlier spelling of --resume", "Specify only --resume.");
        }
        return Optional.ofNullable(resume != null ? resume : into)
                .orElseGet(() -> System.getProperty("chaos.resume", System.getProperty("chaos.into", "")));
    }

    /** @param scenarios the selected scenarios; none for a run of faults */
    RunRequest request(List<Catalogue.Case> scenarios) {
        return request(wanted(), scenarios);
    }

    private RunRequest request(StackRequest wanted, List<Catalogue.Case> scenarios) {
        var home = cliContext.home();
        var policy =
                gate.request().policyIf(gated || GateRequest.switchedOn(System.getProperties(), "chaos.gate"), home);
        var count = TrialRequest.trialsOrDefault(
                trials == null ? System.getProperty("chaos.trials") : trials, policy.isPresent());
        var whole = new RunRequest(
                home,
                context.of(testbed.request(cliContext, wanted.profile())),
                testbed.mode(),
                wanted,
                new TrialRequest(
                        seed == null ? TrialRequest.seed(System.getProperty("chaos.seed", "")) : OptionalLong.of(seed),
                        TrialRequest.number(count),
                        repeatVoid,
                        TrialRequest.healAfter(healAfter),
                        dryRun || (context.isGiven() && !yes),
                        TrialRequest.budget(count, trialBudget),
                        policy),
                ReportRequest.of(reports.or(cliContext.reports()), resumedRun(), pushMetrics),
                faults ? FaultKind.named(own.isGiven() ? "" : String.join(",", names)) : List.of(),
                scenarios.stream().map(one -> DurationText.parse(one.usually())).toList());
        return Shard.parse(shard)
                .map(part -> whole.in(new ShardRequest(part, narrowed(), experiments(whole, scenarios))))
                .orElse(whole);
    }

    /** The experiments to split; none for a custom stack, whose selection depends on the testbed's capabilities. */
    private Map<String, Duration> experiments(RunRequest request, List<Catalogue.Case> scenarios) {
        if ((!faults && experiments == null) || own.isGiven()) {
            return Catalogue.durations(scenarios);
        }
        var aimed = testbed.harness(cliContext).plan(request.stack()).faults();
        return aimed.durations(
                request.faultSelection().planned(aimed, request.testbed().topology()));
    }

    /** Prints the targets of each fault. Returns 2 if a fault has no target or exceeds its blast radius, and otherwise 0. */
    private int previewed(List<History> histories) {
        var out = cliContext.console().out();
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
