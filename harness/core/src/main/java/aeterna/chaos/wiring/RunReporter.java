package aeterna.chaos.wiring;

import aeterna.chaos.console.Console;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.report.BaselineTimes;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.report.GateFile;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.ReportContext;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.StackRequirement;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.report.output.ConsoleSummary;
import aeterna.chaos.report.output.ReportFiles;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Gives a run's report its requirements, known issues, baseline and gate result. */
public final class RunReporter {
    private final Path home;
    private final List<StackRequirement> requirements;
    private final Expectations expectations;

    /** Reads the project's files now, so that a mistake in one cannot cost a finished run its report. */
    public RunReporter(Path home) {
        this.home = home;
        var builtIn = Stacks.builtIn();
        requirements =
                builtIn.map(stack -> stack.requirements(home).requirements()).orElse(List.of());
        expectations = builtIn.map(stack -> stack.expectations(home)).orElseGet(Expectations::none);
    }

    /**
     * The report with its context.
     *
     * @param policy the gate that is about to judge the run; without one, an earlier gate's result or the default baseline is used
     */
    public Report describe(Report report, CatalogueNames catalogue, Optional<GatePolicy> policy) {
        var gated = policy.isPresent() ? Optional.<GateFile>empty() : GateFile.current(report);
        var baseline = gated.map(GateFile::baseline).orElseGet(() -> baseline(report, policy));
        var setting = report.histories().stream()
                .map(history -> history.began().setting())
                .filter(one -> one.conditions().stackFile().isEmpty()
                        && catalogue.all().contains(one.scenario()))
                .findFirst();
        return report.with(new ReportContext(
                setting.isPresent() ? requirements : List.of(),
                catalogue,
                setting.stream()
                        .flatMap(one -> catalogue.knownIssues().stream().map(name -> issue(name, one)))
                        .toList(),
                baseline,
                gated.map(GateFile::result).map(ReportContext.GateSummary::of),
                policy.map(rules -> RunGate.regressed(rules, report))
                        .or(() -> gated.map(GateFile::regressed))
                        .orElse(Set.of())));
    }

    /**
     * Prints and writes the report of a run that has just ended.
     *
     * @param interrupted whether the process is ending, so that no gate will print the last line
     */
    public RunResult finish(
            RunDirectory folder,
            CatalogueNames catalogue,
            RunRequest request,
            boolean interrupted,
            Console console,
            ConsoleResults results,
            Progress progress,
            Clock clock) {
        var began = clock.nanos();
        var report = describe(Report.read(folder), catalogue, request.trials().gate());
        if (request.trials().dryRun()) {
            ReportFiles.write(report);
        } else {
            writeResults(report, results, progress);
            if (interrupted || request.trials().gate().isEmpty()) {
                printSummary(report, clock.since(began), console);
            }
            request.report()
                    .pushMetrics()
                    .flatMap(push -> push.send(folder.metrics()))
                    .ifPresent(failed -> console.err().println("chaos: the metrics were not sent: " + failed));
        }
        return new RunResult(folder, report.histories(), Optional.of(report));
    }

    /**
     * Prints and writes the report of a stored run.
     *
     * @param gateFollows whether {@link RunGate} prints the last line instead, after its own result
     */
    public static void publish(Report report, Console console, ConsoleResults results, boolean gateFollows) {
        writeResults(report, results, Progress.none());
        if (!gateFollows) {
            printSummary(report, Duration.ZERO, console);
        }
    }

    /** Prints the results before it writes the files, because the disk may be full. */
    private static void writeResults(Report report, ConsoleResults results, Progress progress) {
        results.finish(report);
        try (var step = progress.beginQuietly("write the report", "")) {
            ReportFiles.write(report);
        }
    }

    static void printSummary(Report report, Duration further, Console console) {
        ConsoleSummary.of(report, further, console.layout(), Path.of("").toAbsolutePath())
                .forEach(console.out()::println);
    }

    private ReportContext.OpenIssue issue(String name, Setting setting) {
        var expected = expectations.of(name, setting.profile(), setting.provider());
        return new ReportContext.OpenIssue(
                name,
                expected.mayBreak(),
                expected.reason().isEmpty() ? "its expectation gives no reason" : expected.reason());
    }

    /** An unusable baseline fails only the gate. The report says why it compares nothing. */
    private BaselineTimes baseline(Report report, Optional<GatePolicy> policy) {
        try {
            var reference = RoundsFile.read(report.folder()).reference();
            if (reference.isPresent()) {
                var trials = new ReferenceTrials(
                        reference.get().name(),
                        RoundsFile.referenceTrials(report.folder()).histories());
                return trials.histories().isEmpty()
                        ? BaselineTimes.none("the reference was not measured")
                        : times(trials.scenarios(), trials.label());
            }
            var baseline = policy.isPresent()
                    ? policy.flatMap(GatePolicy::baseline)
                    : Baseline.readOwn(GateRequest.defaultBaseline(home));
            return baseline.map(found -> times(found, report))
                    .orElseGet(() -> BaselineTimes.none(
                            policy.isPresent() ? "the gate ran without a baseline" : "there is no baseline"));
        } catch (Problem unusable) {
            return BaselineTimes.none(unusable.reason());
        }
    }

    private static BaselineTimes times(Baseline baseline, Report report) {
        report.histories()
                .forEach(history -> baseline.requireComparable(history.began().setting()));
        var run = report.histories().get(0).began().setting().run();
        if (baseline.runs().equals(List.of(run))) {
            return BaselineTimes.none("this run is the baseline");
        }
        var comparable = new TreeMap<>(baseline.scenarios());
        report.histories().stream()
                .filter(history -> history.injectedAt().isPresent())
                .forEach(history -> comparable.computeIfPresent(
                        history.began().setting().scenario(),
                        (name, before) -> before.fittedPercent() == history.fittedPercent() ? before : null));
        return times(comparable, baseline.names() + (baseline.runs().contains(run) ? ", including this run" : ""));
    }

    private static BaselineTimes times(Map<String, Baseline.ScenarioBaseline> scenarios, String source) {
        var experiments = new TreeMap<String, Map<String, BaselineTimes.PromiseTimes>>();
        scenarios.forEach((name, scenario) -> {
            // Formats 1 and 2 did not record which promises broke.
            if (scenario.missesKnown()) {
                var promises = new TreeMap<String, BaselineTimes.PromiseTimes>();
                scenario.promises()
                        .forEach((id, promise) -> promises.put(
                                id,
                                new BaselineTimes.PromiseTimes(
                                        promise.trials().of() - promise.trials().kept(),
                                        promise.trials().of(),
                                        promise.measuredMs())));
                experiments.put(name, promises);
            }
        });
        return new BaselineTimes(
                "Baseline: " + source + ". Changes compare means of the same experiment, and may be noise.",
                experiments);
    }
}
