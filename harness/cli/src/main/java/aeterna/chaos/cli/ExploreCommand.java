package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.OptionGroup;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.cli.options.ReportsOption;
import aeterna.chaos.cli.options.StackOptions;
import aeterna.chaos.cli.parallel.ParallelOptions;
import aeterna.chaos.explore.FindingFiles;
import aeterna.chaos.explore.MoveSchedule;
import aeterna.chaos.explore.Moves;
import aeterna.chaos.explore.SafetySearch;
import aeterna.chaos.explore.ScheduleSearch;
import aeterna.chaos.explore.SearchLimits;
import aeterna.chaos.explore.SearchResult;
import aeterna.chaos.explore.SearchScope;
import aeterna.chaos.explore.Tolerance;
import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.TrialRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Searches for overlapping faults that break a promise. */
@Command(
        name = "explore",
        description = "Run random schedules of overlapping faults, and shrink those that break a promise.",
        footer = {
            "",
            "Creates the testbed and deploys the stack if necessary.",
            "After a safety violation, it deletes the stack's namespace and deploys it again, or replaces the testbed"
                    + " if that fails.",
            "Each finding is saved as an experiment that ./chaos run --experiments FILE replays (docs/guides/experiments.md).",
            "Exit code: 0 nothing broke, 1 a finding, 2 usage or environment error, 3 no more schedules were HELD than"
                    + " VOID, or with --safety, the stack did not come back or little was tested."
        })
@Example(does = "Search your stack for an hour", with = "--stack stack.yaml --for 1h")
@Example(does = "Search only for lost or inconsistent data", with = "--stack stack.yaml --safety --for 30m")
@Example(does = "Print the first schedules of a seed", with = "--stack stack.yaml --seed 7 --dry-run")
@OptionGroup(title = "Search", options = "--for --safety --seed --jobs --shard --dry-run")
@OptionGroup(title = "Faults", options = "--faults --without --max-pods --max-nodes")
@OptionGroup(title = "Findings", options = "--max-findings --shrink-for --replays --reports")
@OptionGroup(title = "Stack", options = "--stack --image --steady-within --keep")
@OptionGroup(
        title = "Testbed",
        options = "--name --topology --timers --provider --image-source",
        advanced = "--no-install")
@OptionGroup(title = "Built-in stack", advanced = "--profile --flavor --operator")
final class ExploreCommand implements Callable<Integer> {
    private static final int PREVIEWED = 10;

    private final CliContext cliContext;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Start no schedule after this time, such as 8h. Required, except with --dry-run.")
    private String time;

    @Option(
            names = "--safety",
            description =
                    "Hunt for lost data: inject faults continuously, also on all replicas at once, and judge no time limit.")
    private boolean safety;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the schedules and of their targets (default: a random seed).")
    private Long seed;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Inject only these faults, even if they are expected to be BROKEN.")
    private List<String> only = List.of();

    @Option(names = "--without", paramLabel = "FAULT", split = ",", description = "Do not inject these faults.")
    private List<String> without = List.of();

    @Option(
            names = "--max-pods",
            paramLabel = "GROUP=N",
            description =
                    "How many pods of a group or workload one schedule may take down (with --safety, at once): a number, or all"
                            + " (default: a minority, or 1 of 2). Repeatable.")
    private Map<String, String> maxPods = Map.of();

    @Option(
            names = "--max-nodes",
            paramLabel = "N",
            description = "How many nodes or zones one schedule may take down (default: 1).")
    private Integer maxNodes;

    @Option(
            names = "--shrink-for",
            paramLabel = "TIME",
            defaultValue = "15m",
            description = "How long to shrink one finding, or 0s (default: ${DEFAULT-VALUE}).")
    private String shrinkFor;

    @Option(
            names = "--replays",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often to replay a finding after shrinking it (default: ${DEFAULT-VALUE}).")
    private int replays;

    @Option(
            names = "--max-findings",
            paramLabel = "N",
            description = "Stop after this many findings (default: search until the time is over).")
    private Integer maxFindings;

    @Option(
            names = "--dry-run",
            description = "Print the first " + PREVIEWED
                    + " schedules, or the first stretch, for the stack on the running testbed, without injecting them.")
    private boolean dryRun;

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private StackOptions stack;

    @Mixin
    private CustomStackOption own;

    @Mixin
    private Prerequisites prerequisites;

    @Mixin
    private ReportsOption reports;

    @Mixin
    private ParallelOptions parallel;

    ExploreCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        if (time == null && !dryRun) {
            throw new Problem("the search has no time budget", "Add --for with a duration, such as --for 8h.");
        }
        var limits = new SearchLimits(
                time == null ? Duration.ZERO : DurationText.parse(time),
                DurationText.parseOrZero(shrinkFor),
                replays,
                maxFindings == null ? OptionalInt.empty() : OptionalInt.of(maxFindings));
        var scope = new SearchScope(
                only.stream().map(Moves::type).collect(Collectors.toSet()),
                without.stream().map(Moves::type).collect(Collectors.toSet()),
                Tolerance.parse(maxPods, Objects.requireNonNullElse(maxNodes, 1)));
        var request = parallel.sharded(request());
        prerequisites.complete(cliContext);
        if (parallel.hasJobs()) {
            return parallel.runJobs(cliContext, request, Main.class);
        }
        parallel.endWithParent();
        var out = cliContext.out();
        var session = Session.open(request, cliContext.programs(), cliContext.environment());
        var files = new FindingFiles(session.folder().path().resolve("findings"), runCommand(request));
        SearchResult result;
        try (SessionEnd end = session::finish) {
            var exploration = new Exploration(session, request);
            var stretches = safety
                    ? exploration.stretches(
                            scope, Objects.requireNonNullElse(maxNodes, Integer.MAX_VALUE), out::println)
                    : null;
            Supplier<MoveSchedule> generator =
                    safety ? stretches::next : exploration.generator(scope, out::println)::next;
            var chosen = request.trials().seed().orElseThrow();
            if (safety) {
                session.plan().faults().dataCoverage().forEach(out::println);
            }
            out.println("seed: " + chosen);
            if (dryRun) {
                return preview(generator, exploration);
            }
            out.println("findings will be saved in " + files.directory());
            var saved = parallel.begin(request, session.folder(), files);
            if (safety) {
                var search = new SafetySearch(
                        stretches,
                        chosen,
                        limits,
                        session.time(),
                        out::println,
                        summary -> summary.write(session.folder().path()));
                session.ledger().ownedBy(search);
                result = search.run(exploration, saved::save);
            } else {
                result = new ScheduleSearch(exploration, limits, session.time(), out::println, saved::save)
                        .run(generator);
            }
            saved.result(
                    result.verdict(),
                    result + (result.verdict() == Verdict.VOID ? "; nothing was proven: " + result.whyVoid() : ""));
            if (result.stopped().isPresent()) {
                // After a signal, the process ends with the session.
                return conclude(result, files);
            }
        }
        return conclude(result, files);
    }

    /** Writes the report. If that fails too, the earlier error is the one that is shown. */
    private interface SessionEnd extends AutoCloseable {
        @Override
        void close();
    }

    RunRequest request() {
        var home = cliContext.home();
        var wanted = own.request(home, stack, testbed, List.of(), Optional.empty());
        wanted.own().map(CustomRequest::file).ifPresent(this::requireSearchable);
        var chosen = seed == null ? new SecureRandom().nextInt(1, Integer.MAX_VALUE) : seed;
        return new RunRequest(
                        home,
                        testbed.request(cliContext, wanted.profile()),
                        testbed.mode(),
                        wanted,
                        // A new schedule is worth more than a second attempt at a VOID one.
                        new TrialRequest(OptionalLong.of(parallel.seed(chosen)), 1, false, Optional.empty(), dryRun),
                        ReportRequest.of(reports.or(cliContext.reports()), "", ""),
                        List.of(),
                        List.of())
                .selectedBy(cliContext.selectionOptions());
    }

    private void requireSearchable(StackFile file) {
        if (file.source().isPresent() && file.namespace().matches("default|kube-.*")) {
            throw new Problem(
                    "explore reinstalls a stack by deleting its namespace, and must not delete " + file.namespace(),
                    "Set another 'namespace' in " + file.location() + ".");
        }
        if (safety && file.allPromises().stream().noneMatch(Promise::safety)) {
            throw new Problem(
                    "--safety has nothing to check, because the stack has no safety promise",
                    "List a client under 'promises.noDataLoss' in " + file.location() + ".");
        }
    }

    /** The {@code run} command with the same stack, testbed and seed. */
    List<String> runCommand(RunRequest request) {
        var words =
                new ArrayList<>(List.of(SuggestedCommands.ofProcess(List.of()).launcher(), "run"));
        Stream.of("own", "stack", "testbed")
                .flatMap(mixin -> spec.mixins().get(mixin).options().stream())
                .filter(option -> option.arity().max() > 0)
                .forEach(option ->
                        option.originalStringValues().forEach(value -> words.add(option.longestName() + "=" + value)));
        words.add("--seed=" + request.trials().seed().orElseThrow());
        return words;
    }

    private int preview(Supplier<MoveSchedule> generator, Exploration exploration) {
        var out = cliContext.out();
        var code = ExitCode.OK;
        for (var number = 1; number <= (safety ? 1 : PREVIEWED); number++) {
            var schedule = generator.get();
            var name = (safety ? "stretch-" : "schedule-") + number;
            out.println(name + ":");
            schedule.lines().forEach(line -> out.println("  " + line));
            var obstacle = exploration.obstacle(name, schedule);
            if (obstacle.isPresent()) {
                out.println("  cannot run: " + obstacle.get());
                code = ExitCode.PROBLEM;
            }
        }
        return code;
    }

    /** Prints the result, and returns the exit code. */
    int conclude(SearchResult result, FindingFiles files) {
        var out = cliContext.out();
        out.println(result);
        for (var finding : result.findings()) {
            out.println(finding.name() + ":");
            finding.facts().forEach(fact -> out.println("  " + fact));
            finding.schedule().outline().forEach(line -> out.println("  " + line));
            out.println("  replay: " + files.replay(finding));
        }
        result.stopped().ifPresent(cliContext.console()::say);
        if (result.verdict() == Verdict.BROKEN) {
            return ExitCode.FOUND;
        }
        if (result.verdict() == Verdict.HELD) {
            return ExitCode.OK;
        }
        out.println("nothing was proven: " + result.whyVoid());
        return ExitCode.UNPROVEN;
    }
}
