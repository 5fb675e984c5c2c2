package aeterna.chaos.cli.audit;

import aeterna.chaos.aeterna.plan.checks.Checklist;
import aeterna.chaos.aeterna.plan.checks.ChecklistItem;
import aeterna.chaos.audit.About;
import aeterna.chaos.audit.AuditBaseline;
import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.output.AuditFormat;
import aeterna.chaos.audit.output.AuditTable;
import aeterna.chaos.audit.output.AuditText;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.OptionGroup;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Finds availability problems in manifests, without a cluster. */
@Command(
        name = "audit",
        description = {
            "Find availability problems in manifests, without a cluster.",
            "Examples are unschedulable pods, blocked node drains, and zone outages that break a quorum."
                    + " Without PATH or --context, audits the built-in stack as its profile deploys it."
        },
        footer = {
            "",
            "To allow a finding, add a comment on its line or above it: # chaos:allow RULE reason",
            "Exit code: 0 no finding reaches --fail-on, 1 a finding does, 2 invalid usage,"
                    + " unreadable input or no workload to examine."
        },
        synopsisSubcommandLabel = "[manifests | residue]",
        preprocessor = AuditArguments.class)
@Example(does = "Audit a directory of manifests or a kustomization", with = "k8s/")
@Example(does = "Audit a Helm chart with its values", with = "./chart --values prod.yaml")
@Example(does = "Audit what a stack file deploys", with = "stack.yaml")
@Example(does = "Find the settings that allow recovery within 30 s", with = "k8s/ --suggest 30s")
@Example(does = "Describe a rule", with = "--explain budget-blocks")
@OptionGroup(title = "Input", options = "--namespace --context --topology")
@OptionGroup(
        title = "Helm charts",
        options = "--values --set --repo --chart-version --plain-http --kube-version --api-versions")
@OptionGroup(title = "Findings", options = "--format --fail-on --baseline --update-baseline --include-suppressed")
@OptionGroup(title = "Recovery times", options = "--floors --suggest --timers")
@OptionGroup(title = "Rules", options = "--rules --explain --checklist")
public final class AuditCommand implements Callable<Integer> {
    private final CliContext cliContext;
    private final Path directory;

    @Spec
    private CommandSpec spec;

    @Mixin
    private final AuditSource source;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "TEXT",
            description = "The output format: ${COMPLETION-CANDIDATES} (default: text).")
    private AuditFormat format;

    @Option(
            names = "--include-suppressed",
            description = "Include allowed and baselined findings in SARIF. GitHub shows them as open alerts.")
    private boolean includeSuppressed;

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            defaultValue = "ERROR",
            description = "The lowest severity that gives exit code 1: ${COMPLETION-CANDIDATES} (default: error).")
    private Severity failOn;

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Accept the findings listed in FILE, and fail only on new ones.")
    private String baseline;

    @Option(names = "--update-baseline", description = "Write the current findings to the --baseline file.")
    private boolean updateBaseline;

    @Option(
            names = "--checklist",
            description = "Evaluate the checklist of Aeterna's HA requirements."
                    + " Each item is met, not met, or decided by a scenario.")
    private boolean checklist;

    @Mixin
    private FloorOptions floors;

    @Option(names = "--rules", description = "List the rules.")
    private boolean listed;

    @Option(
            names = "--explain",
            paramLabel = "RULE",
            description = "Describe a rule: impact, fix, source and scenario.")
    private String explained;

    public AuditCommand(CliContext cliContext) {
        this(cliContext, Path.of(""));
    }

    /** @param directory where the paths of the input and of the baseline start */
    AuditCommand(CliContext cliContext, Path directory) {
        this.cliContext = cliContext;
        this.directory = directory;
        source = new AuditSource(cliContext, directory);
    }

    Path directory() {
        return directory;
    }

    @Override
    public Integer call() {
        try {
            return run();
        } catch (OutOfMemoryError exhausted) {
            // Uncaught, it ends the JVM with exit code 1, which means "findings". The input is unreachable by now.
            throw new Problem(
                    "the audit ran out of memory (Java heap limit: "
                            + (Runtime.getRuntime().maxMemory() >> 20) + " MiB)",
                    "Audit fewer files at once, or raise the limit, for example with JDK_JAVA_OPTIONS=-Xmx2g.",
                    exhausted);
        }
    }

    private int run() {
        var usage = new AuditUsage(spec.commandLine().getParseResult());
        usage.check();
        var console = cliContext.console();
        var text = new AuditText(console.columns(), console.colours());
        if (listed || explained != null) {
            var abouts = AuditRules.all().stream().map(Rule::about).toList();
            format.write(listed ? abouts : List.of(named(abouts, explained)), text, console.out());
            return ExitCode.OK;
        }
        var subject = source.read(usage);
        return checklist || floors.areAsked() ? printTables(subject, text) : printFindings(subject, text);
    }

    private int printFindings(AuditSource.Subject subject, AuditText text) {
        var report = AuditReport.of(
                AuditRules.all(), subject.input(), subject.topology(), subject.topologyAssumed(), subject.known());
        var problems = new ArrayList<>(report.problems());
        if (updateBaseline && !problems.isEmpty()) {
            problems.add(new Problem(
                    baseline + " was not written, because the audit is incomplete", "Fix the errors above first."));
        } else if (baseline != null) {
            var accepted = new AuditBaseline(directory, baseline);
            if (updateBaseline) {
                accepted.update(report);
            }
            report = accepted.apply(report);
        }
        if (format == AuditFormat.SARIF && !includeSuppressed) {
            report = report.withoutSuppressed();
        }
        if (report.objects() > 0 || !report.skipped().isEmpty() || format != AuditFormat.TEXT) {
            format.write(report, text, cliContext.out());
        }
        return exitCode(problems, report.reaches(failOn) ? ExitCode.FOUND : ExitCode.OK);
    }

    private int printTables(AuditSource.Subject subject, AuditText text) {
        var input = subject.input();
        if (!input.environments().isEmpty()) {
            throw new Problem(
                    "--checklist, --floors and --suggest describe one environment, but the input has "
                            + input.environments().size() + " overlays that share a base",
                    "Specify one overlay.");
        }
        var problems = new ArrayList<>(input.problems());
        var tables = new ArrayList<AuditTable>();
        var manifests = Manifests.of(input.objects(), subject.topology());
        if (!manifests.podControllers().isEmpty()) {
            if (checklist) {
                tables.add(checklist(Checklist.of(manifests)));
            }
            try {
                if (floors.areAsked()) {
                    tables.addAll(floors.tables(cliContext.home(), manifests, subject.timers()));
                }
            } catch (Problem noFloors) {
                problems.add(noFloors);
            }
        } else if (problems.isEmpty()) {
            problems.add(AuditReport.noWorkload());
        }
        format.write(tables, input.skipped(), problems, text, cliContext.out());
        return exitCode(problems, ExitCode.OK);
    }

    private static AuditTable checklist(List<ChecklistItem> items) {
        var rows = new ArrayList<Map<String, Object>>();
        for (var item : items) {
            var row = new LinkedHashMap<String, Object>();
            row.put("item", item.text());
            row.put("status", item.standing().toString());
            row.put("because", item.because());
            item.scenario().ifPresent(scenario -> row.put("scenario", scenario));
            rows.add(row);
        }
        return new AuditTable(
                "checklist", "HA checklist", items.stream().map(String::valueOf).toList(), rows);
    }

    /** Prints the problems, which quote the input. Any problem overrides the result. */
    private int exitCode(List<Problem> problems, int result) {
        problems.forEach(problem ->
                cliContext.console().say(new Problem(printable(problem.getMessage()), printable(problem.remedy()))));
        return problems.isEmpty() ? result : ExitCode.PROBLEM;
    }

    private static String printable(String message) {
        return message.lines().map(AuditText::printable).collect(Collectors.joining("\n  "));
    }

    private static About named(List<About> abouts, String id) {
        return abouts.stream()
                .filter(about -> about.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown rule '" + id + "'",
                        Nearest.remedy(id, abouts.stream().map(About::id).toList())
                                + " ./chaos audit --rules lists all rules."));
    }
}
