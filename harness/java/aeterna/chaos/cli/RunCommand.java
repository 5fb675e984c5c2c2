package aeterna.chaos.cli;

import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.junit.EveryLoss;
import aeterna.chaos.junit.Loss;
import aeterna.chaos.junit.ScenarioExtension;
import aeterna.chaos.junit.ScenarioRun;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Shard;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.run.Runner;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.RunResult;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.ShardProgress;
import aeterna.chaos.wiring.ShardRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs scenarios. From here to an experiment and back, each step is called by the one above it:
 *
 * <ol>
 *   <li>{@link #call} makes the {@link RunRequest} of its options
 *   <li>{@link ScenarioRun#of} hands it to JUnit, which runs the scenarios
 *   <li>{@link ScenarioExtension#resolveParameter} gives each scenario what it asks for
 *   <li>{@link Session#open} makes testbed and stack, once; {@link Session#runner} makes the scenario's runner
 *   <li>{@link Runner#run} carries out the scenario's experiment
 *   <li>{@link Session#finish} writes the report and returns the {@link RunResult}
 *   <li>{@link RunResult#exitCode} is what the command ends with
 * </ol>
 */
@Command(
        name = "run",
        description = "Run scenarios: makes what is missing, breaks the stack under load, judges, reports.",
        footer = {
            "",
            "Exit code: 0 all as expected, 1 a promise was unexpectedly BROKEN, or something got worse (--gate), 2"
                    + " usage or environment, 3 something was VOID or unproven (--gate), and nothing BROKEN."
                    + " The testbed stays warm; ./chaos"
                    + " down removes it."
        })
final class RunCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Parameters(
            arity = "0..*",
            paramLabel = "SCENARIO",
            description =
                    "Class, Class.method or 'Class.method[case]', with or without its Scenario, or a group: 'run smoke'"
                            + " is short for 'run --group smoke'. All of them if none is named.")
    private List<String> names = List.of();

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private StackOptions stack;

    @Mixin
    private OwnStackOption own;

    @Mixin
    private ContextOption context;

    @Option(
            names = "--yes",
            description = "With --context: hit the pods. Without it a run there ends with their names.")
    private boolean yes;

    @Option(
            names = "--probe-image",
            paramLabel = "REFERENCE",
            description =
                    "With --context: what the cluster's nodes pull for the pods in which the stack's clients work.")
    private String probeImage = "";

    @Option(
            names = "--stop-when",
            paramLabel = "'" + StopWhen.FORM + "'",
            description =
                    "With --context: end the run when that alert fires in Alertmanager, or that expression returns"
                            + " anything in Prometheus. Can be given several times.")
    private List<String> stopWhen = List.of();

    @Mixin
    private Prerequisites prerequisites;

    @Option(names = "--seed", paramLabel = "N", description = "Where every choice comes from; drawn unless given.")
    private Long seed;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Of the scenarios that are named, or of all, only those of that group, such as smoke or gate"
                    + " (./chaos list names them).")
    private String group;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            defaultValue = "${sys:chaos.shard:-}",
            description = "Split the selection into N parts of about equal duration, and run part I, counted from 1."
                    + " ./chaos report --merge makes one report of the parts.")
    private String shard;

    @Option(
            names = "--into",
            paramLabel = "RUN",
            defaultValue = "${sys:chaos.into:-}",
            description =
                    "Go on with a run, latest for the last one: what it has proven is not run again, and its report"
                            + " becomes one of all parts.")
    private String into;

    @Mixin
    private ReportsOption reports;

    @Option(
            names = "--trials",
            paramLabel = "N|auto",
            defaultValue = "${sys:chaos.trials:-1}",
            description =
                    "How often each experiment is carried out (default: ${DEFAULT-VALUE}). With auto, until a sequential"
                            + " test decides or the trial budget ends.")
    private String trials;

    @Option(
            names = "--trial-budget",
            paramLabel = "TIME",
            defaultValue = "${sys:chaos.trialBudget:-}",
            description = "With --trials auto: begin no more trials of an experiment after this time (default: 45m).")
    private String trialBudget;

    @Option(
            names = "--repeat-void",
            negatable = true,
            defaultValue = "${sys:chaos.repeatVoid:-true}",
            fallbackValue = "true",
            description =
                    "Repeat a VOID whose cause does not depend on the outcome, as is usual; the first attempt stays to be seen."
                            + " An attempt that missed a limit is never repeated.")
    private boolean repeatVoid;

    @Option(
            names = "--heal-after",
            paramLabel = "TIME",
            defaultValue = "${sys:chaos.healAfter:-}",
            description =
                    "Heal a fault that stays after that time, 60s or more, when clients are still not served, and give"
                            + " the stack as long to come back, or as long as it promises (default: 5m). What is known"
                            + " to be BROKEN takes less of a night then.")
    private String healAfter;

    @Option(
            names = "--gate",
            description =
                    "Compare the run with the baseline. Each selected experiment needs evidence that it is no worse.")
    private boolean gated;

    @Mixin
    private GateOptions gate;

    @Option(
            names = "--push-metrics",
            paramLabel = "URL",
            defaultValue = "${sys:chaos.pushMetrics:-}",
            description = "Also send metrics.prom there when the run is over: a Pushgateway's"
                    + " http://host:9091/metrics/job/NAME. That it cannot be sent changes no verdict.")
    private String pushMetrics;

    @Option(
            names = "--faults",
            description =
                    "Try faults of the catalogue on the stack, each once, in place of scenarios; NAME… are kinds of"
                            + " fault then (./chaos list faults).")
    private boolean faults;

    @Option(
            names = "--dry-run",
            description = "Touch nothing: say whom the faults would hit on the testbed that is there.")
    private boolean dryRun;

    RunCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        var selected = faults || own.isGiven()
                ? List.<Catalogue.Case>of()
                : Catalogue.onClassPath().chosen(names, group);
        var request = request(selected);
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
        request.stack()
                .own()
                .filter(stack -> stack.file().source().isPresent())
                .ifPresent(stack -> Loss.demandKnown(stack, OwnManifests.of(stack.file(), cliContext.programs())));
        var policy = request.trials().gate();
        policy.ifPresent(with -> warnIfUnprovable(with, required(with, selected, List.of())));
        if (!context.isGiven()) {
            prerequisites.complete(cliContext);
        }
        var result = ScenarioRun.of(
                request,
                own.isGiven() ? only(EveryLoss.class) : faults ? only(EveryFault.class) : selectors(scenarios));
        if (request.trials().dryRun()) {
            return previewed(result.histories());
        }
        return policy.map(with -> worst(gate(with, scenarios, result), result.exitCode()))
                .orElseGet(result::exitCode);
    }

    /** A shard answers only for its own experiments. The merge requires those of the other shards, and those that no shard has. */
    int gate(GatePolicy policy, List<Catalogue.Case> scenarios, RunResult result) {
        var required = new ArrayList<>(required(policy, scenarios, result.histories()));
        var plan = ShardFile.read(result.folder()).map(ShardFile::plan);
        plan.ifPresent(part -> required.retainAll(part.experiments()));
        if (plan.isPresent() && required.isEmpty()) {
            cliContext.console().out().println("gate: shard " + plan.get().shard() + " has no required experiment");
            return ExitCode.OK;
        }
        return GateOptions.compare(
                policy, new Report(result.folder(), result.histories(), List.of()), required, cliContext.console());
    }

    /** A proven failure outranks a lack of evidence. */
    static int worst(int gateCode, int runCode) {
        return gateCode == ExitCode.MISSED || runCode == ExitCode.OK ? gateCode : runCode;
    }

    /** The selected experiments, or the baseline's if none is selected. Losses and faults get their names only when they run. */
    List<String> required(GatePolicy policy, List<Catalogue.Case> scenarios, List<History> histories) {
        if (!narrowed()) {
            return List.copyOf(policy.baseline().scenarios().keySet());
        }
        return scenarios.isEmpty()
                ? histories.stream()
                        .map(history -> history.began().setting().scenario())
                        .distinct()
                        .toList()
                : scenarios.stream().map(Catalogue.Case::toString).toList();
    }

    private boolean narrowed() {
        return !names.isEmpty() || group != null;
    }

    /** Said before the run, which may take hours. */
    private void warnIfUnprovable(GatePolicy policy, List<String> required) {
        var unprovable = policy.unprovable(required);
        if (!unprovable.isEmpty()) {
            cliContext
                    .console()
                    .out()
                    .println("gate: cannot pass, since the baseline has too few trials of " + unprovable.size()
                            + " of the required experiments, such as " + unprovable.get(0)
                            + ". Run with --trials auto and without --gate, then ./chaos baseline.");
        }
    }

    private static List<DiscoverySelector> selectors(List<Catalogue.Case> scenarios) {
        return scenarios.stream().map(Catalogue.Case::selector).toList();
    }

    private static List<DiscoverySelector> only(Class<?> tests) {
        return List.of(DiscoverySelectors.selectClass(tests));
    }

    /** @param scenarios those that are selected; none for faults, which are one test to JUnit however many they are */
    RunRequest request(List<Catalogue.Case> scenarios) {
        var home = cliContext.home();
        if (own.isGiven() && (group != null || faults)) {
            throw new Problem(
                    "--group and --faults are about Aeterna's stack, and --stack is about one of your own",
                    "Leave them out, and name what it loses: `./chaos list` with the same --stack says what it can.");
        }
        if ((yes || !stopWhen.isEmpty()) && !context.isGiven()) {
            throw new Problem(
                    (yes ? "--yes" : "--stop-when") + " is about a cluster that is not the harness's own",
                    "Say which with --context NAME.");
        }
        if (yes && probeImage.isBlank()) {
            throw new Problem(
                    "no image is named for the pods in which the stack's clients work",
                    "Say --probe-image REFERENCE, which the cluster can pull (docs/existing-clusters.md).");
        }
        var part = Shard.parse(shard);
        if (part.isPresent() && context.isGiven()) {
            throw new Problem(
                    "--shard cannot be used with --context: the shards would inject their faults into one cluster at the same time",
                    "Leave out --shard.");
        }
        var wanted = context.of(
                own.request(stack, names).orElseGet(() -> stack.request(home, testbed.flavours(home))),
                probeImage,
                stopWhen,
                cliContext.environment());
        var whole = new RunRequest(
                home,
                context.of(testbed.request(cliContext, wanted.profile())),
                testbed.mode(),
                wanted,
                new TrialRequest(
                        seed == null ? TrialRequest.seed(System.getProperty("chaos.seed", "")) : OptionalLong.of(seed),
                        TrialRequest.number(trials),
                        repeatVoid,
                        TrialRequest.healAfter(healAfter),
                        dryRun || (context.isGiven() && !yes),
                        TrialRequest.budget(trials, trialBudget),
                        gated ? Optional.of(gate.policy(home)) : Optional.empty()),
                ReportRequest.of(reports.or(cliContext.reports()), into, pushMetrics),
                faults ? EveryFault.chosen(String.join(",", names)) : List.of(),
                scenarios.stream().map(one -> DurationText.parse(one.usually())).toList());
        var experiments = faults ? EveryFault.experiments(whole.faults()) : Catalogue.durations(scenarios);
        return part.map(one -> whole.in(new ShardRequest(one, narrowed(), experiments)))
                .orElse(whole);
    }

    /** What each would hit; 0 when all could be said, 2 when one cannot be aimed or hits more than it may. */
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
            out.println("Nothing was touched. With --yes --seed "
                    + histories.get(0).began().setting().seed() + " they are hit, one loss after the other.");
        }
        return code;
    }
}
