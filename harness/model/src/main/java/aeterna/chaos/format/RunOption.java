package aeterna.chaos.format;

import static aeterna.chaos.format.OptionForm.Suggested.RUN;
import static aeterna.chaos.format.OptionForm.Suggested.UP_AND_RUN;
import static aeterna.chaos.format.OptionForm.flag;
import static aeterna.chaos.format.OptionForm.list;
import static aeterna.chaos.format.OptionForm.pairs;
import static aeterna.chaos.format.OptionForm.text;

/**
 * The options of {@code ./chaos run}, in the order of its help. The command line, the Maven properties, suggested commands and the
 * reference are derived from this list. {@link RunOptions} has their values.
 */
@SuppressWarnings("ImmutableEnumChecker") // OptionForm is a record of immutable values.
public enum RunOption {
    STACK(
            HelpSection.SELECTION,
            text("--stack", "FILE").repeatedIn(UP_AND_RUN),
            "Use the custom stack that this file describes instead of the built-in stack"
                    + " (docs/guides/your-application.md)."),
    FAULTS(
            HelpSection.SELECTION,
            flag("--faults").withoutProperty(),
            "Inject the named faults, or all that have a target in the stack, in one experiment each (see ./chaos"
                    + " list faults)."),
    RESUME(
            HelpSection.SELECTION,
            text("--resume", "RUN"),
            "Resume a run; 'latest' is the most recent one. Experiments with a verdict other than VOID are"
                    + " skipped, and the report covers all parts."),
    DRY_RUN(
            HelpSection.SELECTION,
            flag("--dry-run"),
            "Print the targets of each fault on the running testbed, without injecting it."),
    GROUP(
            HelpSection.SELECTION,
            text("--group", "NAME").advanced().withoutProperty(),
            "Run only the selected scenarios that are in this group, such as smoke or gate (see ./chaos list)."),
    EXPERIMENTS(
            HelpSection.SELECTION,
            text("--experiments", "FILE").advanced().withoutProperty(),
            "Run the experiments in this file (docs/reference/experiments.md) on the built-in stack. With --stack,"
                    + " add them to the stack file's."),
    SHARD(
            HelpSection.SELECTION,
            text("--shard", "I/N").advanced(),
            "Split the selection into N parts of about equal duration, and run part I, counted from 1. ./chaos"
                    + " report --merge combines the reports."),
    TRY_FIX(
            HelpSection.TRIALS,
            flag("--try-fix"),
            "With --stack: repeat each BROKEN experiment with its fix applied on the testbed, and then restore the"
                    + " stack. Your files, the verdicts and the exit code do not change."),
    SEED(HelpSection.TRIALS, text("--seed", "N"), "The seed of all random choices (default: a random seed)."),
    TRIALS(
            HelpSection.TRIALS,
            text("--trials", "N|auto"),
            "The number of trials of each experiment (default: 1, or auto with --gate). With auto, trials continue"
                    + " until a sequential test decides or the trial budget ends."),
    TRIAL_BUDGET(
            HelpSection.TRIALS,
            text("--trial-budget", "TIME").advanced(),
            "With --trials auto: start no more trials of an experiment after this time (default: 45m)."),
    REPEAT_VOID(
            HelpSection.TRIALS,
            flag("--repeat-void").advanced().byDefault("true"),
            "Repeat a VOID trial whose cause does not depend on the outcome, and add up to eight attempts after a"
                    + " miss that CPU starvation may explain (default: true). The report shows every attempt."),
    HEAL_AFTER(
            HelpSection.TRIALS,
            text("--heal-after", "TIME").advanced().repeatedIn(RUN),
            "Remove the fault after TIME if clients have not recovered, then wait TIME again, or the promised"
                    + " recovery time if longer. Minimum 60s. Default: three times the promise or the expectation's ceiling,"
                    + " at most 5m."),
    VERBOSE(
            HelpSection.OUTPUT,
            flag("--verbose"),
            "Also print every remark and condition, the requirements, and where the time went."),
    REPORTS(
            HelpSection.OUTPUT,
            text("--reports", "DIR"),
            "The directory that contains the runs (default: reports/ in the checkout, or in the current directory"
                    + " outside a checkout)."),
    PUSH_METRICS(
            HelpSection.OUTPUT,
            text("--push-metrics", "URL").advanced(),
            "After the run, send metrics.prom to this Pushgateway URL, such as http://host:9091/metrics/job/NAME."
                    + " A failure to send changes no verdict."),
    GATE(
            HelpSection.GATE,
            flag("--gate"),
            "Apply the release gate: check the promises, and compare times with the baseline if one matches."
                    + " Implied by --against, --budget, --baseline, --margin and --max-slowdown."),
    AGAINST(
            HelpSection.GATE,
            text("--against", "REF"),
            "Test the upgrade from this git revision, stack file or chart, and its rollback. Then measure both"
                    + " versions in turns, and fail the gate if the stack has become worse (docs/guides/release-gate.md)."),
    BASELINE(HelpSection.GATE, text("--baseline", "FILE"), "The baseline file (default: reports/baseline.json)."),
    NO_BASELINE(
            HelpSection.GATE,
            flag("--no-baseline").advanced(),
            "Apply the gate to the promises only, and compare no times."),
    AGAINST_IMAGE(
            HelpSection.GATE,
            pairs("--against-image", "NAME=REFERENCE").advanced(),
            "Like --image, for the version that --against names."),
    AGAINST_VALUES(
            HelpSection.GATE,
            list("--against-values", "FILE").advanced(),
            "Like --values, for the version that --against names (default: the release's files)."),
    UPGRADE(
            HelpSection.GATE,
            text("--upgrade", "MODE").advanced(),
            "With --against: roll-back tests the upgrade from that version and its rollback (default),"
                    + " forward-only leaves out the rollback, and off leaves out both."),
    MARGIN(
            HelpSection.GATE,
            text("--margin", "PERCENT").advanced(),
            "The gate accepts a slowdown of up to this share of the promised limit (default: 10)."),
    MAX_SLOWDOWN(
            HelpSection.GATE,
            text("--max-slowdown", "PERCENT").advanced(),
            "Pass the gate only if the trials rule out a slowdown of this share of the baseline's time. This needs"
                    + " many more trials than --margin."),
    BUDGET(
            HelpSection.GATE,
            text("--budget", "TIME").advanced(),
            "Start no trial of the gate that would end more than TIME after the run began. What is undecided then"
                    + " is unproven."),
    IMAGE(
            HelpSection.DEPLOYMENT,
            pairs("--image", "NAME=REFERENCE").repeatedIn(UP_AND_RUN),
            "Replace a pinned upstream image, or the image NAME in the manifests of a custom stack."),
    STEADY_WITHIN(
            HelpSection.DEPLOYMENT,
            text("--steady-within", "TIME").advanced().byDefault("6m"),
            "How long to wait for the stack to become steady, such as 90s (default: 6m)."),
    KEEP(
            HelpSection.DEPLOYMENT,
            flag("--keep").advanced(),
            "If the stack does not become steady, keep the new testbed and stack for inspection instead of"
                    + " removing them."),
    TOPOLOGY(
            HelpSection.TESTBED,
            text("--topology", "NAME|FILE").repeatedIn(UP_AND_RUN),
            "The testbed's zones and nodes: a name in kind-config/, or a kind configuration file (default: from"
                    + " the profile, otherwise that of the running testbed, or three-zones)."),
    TIMERS(
            HelpSection.TESTBED,
            text("--timers", "NAME").repeatedIn(UP_AND_RUN),
            "Node failure detection timers from kind-config/node-timers.yaml: stock (Kubernetes defaults) or tuned"
                    + " (default: nodeTimers in the stack file, or from the profile, otherwise stock)."),
    NAME(
            HelpSection.TESTBED,
            text("--name", "NAME")
                    .advanced()
                    .asProperty("testbed")
                    .byDefault("aeterna-chaos")
                    .repeatedIn(UP_AND_RUN),
            "The testbed's name (default: aeterna-chaos)."),
    PROVIDER(
            HelpSection.TESTBED,
            text("--provider", "NAME").advanced().byDefault("auto").repeatedIn(UP_AND_RUN),
            "The Kubernetes distribution: k3s, kind, or auto for that of the running testbed, otherwise k3s (default: auto)."),
    IMAGE_SOURCE(
            HelpSection.TESTBED,
            text("--image-source", "MODE")
                    .advanced()
                    .asProperty("images")
                    .byDefault("auto")
                    .repeatedIn(UP_AND_RUN),
            "Where images come from: real (upstream images), offline (locally built images), auto (upstream if"
                    + " available, otherwise local), local-node (auto, with the locally built node image) or no-pull (auto,"
                    + " without any pull). Default: auto."),
    NO_INSTALL(
            HelpSection.TESTBED,
            flag("--no-install").advanced().withoutProperty(),
            "Do not install missing packages, or start Docker."),
    /** It has no property, so that a cluster is never selected by accident. */
    CONTEXT(
            HelpSection.EXISTING_CLUSTER,
            text("--context", "NAME").withoutProperty().repeatedIn(RUN),
            "Use the existing cluster of this kubeconfig context instead of a testbed"
                    + " (docs/guides/existing-clusters.md)."),
    YES(
            HelpSection.EXISTING_CLUSTER,
            flag("--yes").withoutProperty(),
            "With --context: inject the faults. Without --yes the run only prints the target pods."),
    PROBE_IMAGE(
            HelpSection.EXISTING_CLUSTER,
            text("--probe-image", "REFERENCE").withoutProperty(),
            "With --context: the image of the client pods. The cluster must be able to pull it."),
    STOP_WHEN(
            HelpSection.EXISTING_CLUSTER,
            list("--stop-when", "'URL alert NAME|URL PROMQL'").advanced().withoutProperty(),
            "With --context: stop the run when that alert fires in Alertmanager, or that Prometheus query returns"
                    + " a result. Repeatable."),
    CHART(
            HelpSection.BUILT_IN_STACK,
            text("--chart", "PATH").advanced().repeatedIn(UP_AND_RUN),
            "Install Aeterna from this Helm chart, a directory or an archive, in place of the substitute API."
                    + " --image api=REFERENCE sets its image (docs/aeterna/release.md)."),
    VALUES(
            HelpSection.BUILT_IN_STACK,
            list("--values", "FILE").advanced().repeatedIn(UP_AND_RUN),
            "A values file for --chart. Can be repeated."),
    PROFILE(
            HelpSection.BUILT_IN_STACK,
            text("--profile", "NAME").advanced().byDefault("recommended").repeatedIn(UP_AND_RUN),
            "The configuration of the built-in stack: a file in stack/profiles/ (default: recommended)."),
    FLAVOR(
            HelpSection.BUILT_IN_STACK,
            pairs("--flavor", "COMPONENT=FLAVOR").advanced().repeatedIn(UP_AND_RUN),
            "The source of a component's images: real (upstream image), offline (locally built image or"
                    + " substitute) or auto. See ./chaos list flavors."),
    OPERATOR(
            HelpSection.BUILT_IN_STACK,
            pairs("--operator", "COMPONENT=SOURCE").advanced(),
            "The URL or file of an upstream operator's manifest."),
    RATE(
            HelpSection.BUILT_IN_STACK,
            text("--rate", "PERCENT").advanced().repeatedIn(RUN),
            "Set the request rates of the scenarios' readers and writers, such as 50% (default: 100%, or less if"
                    + " the host is short of CPUs).");

    private final HelpSection section;
    private final OptionForm form;
    private final String help;

    RunOption(HelpSection section, OptionForm form, String help) {
        this.section = section;
        this.form = form;
        this.help = help;
    }

    public HelpSection section() {
        return section;
    }

    public OptionForm form() {
        return form;
    }

    public String help() {
        return help;
    }

    /** A section of the help. */
    public enum HelpSection {
        SELECTION("What to run"),
        TRIALS("Trials"),
        OUTPUT("Output"),
        GATE("Release gate"),
        DEPLOYMENT("Deployment"),
        TESTBED("Testbed"),
        EXISTING_CLUSTER("Existing cluster"),
        BUILT_IN_STACK("Built-in stack");

        private final String title;

        HelpSection(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
