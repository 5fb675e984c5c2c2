package aeterna.chaos.cli.options;

import aeterna.chaos.session.GateRequest;
import aeterna.chaos.session.ReferenceRequest;
import aeterna.chaos.session.TrialRequest;
import aeterna.chaos.time.DurationText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the trials of each experiment and for the gate; used as a picocli mixin. */
public final class TrialOptions {
    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of all random choices (default: a random seed).")
    private Long seed;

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
                    "Repeat a VOID trial whose cause does not depend on the outcome, and add up to eight attempts after a miss"
                            + " that CPU starvation may explain (default: true). The report shows every attempt.")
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
            names = "--try-fix",
            description = "With --stack: repeat each BROKEN experiment with its fix applied on the testbed, and then"
                    + " restore the stack. Your files, the verdicts and the exit code do not change.")
    private boolean tryFix;

    @Option(
            names = "--gate",
            description = "Apply the release gate: check the promises, and compare times with the baseline if one"
                    + " matches. Implied by --against, --budget, --baseline, --margin and --max-slowdown.")
    private boolean gated;

    @Option(
            names = "--against",
            paramLabel = "REF",
            description =
                    "Test the upgrade from this git revision, stack file or chart, and its rollback. Then measure both versions"
                            + " in turns, and fail the gate if the stack has become worse (docs/guides/release-gate.md).")
    private String against;

    @Option(
            names = "--against-image",
            paramLabel = "NAME=REFERENCE",
            description = "Like --image, for the version that --against names.")
    private Map<String, String> againstImages = Map.of();

    @Option(
            names = "--against-values",
            paramLabel = "FILE",
            description = "Like --values, for the version that --against names (default: the release's files).")
    private List<String> againstValues = List.of();

    @Option(
            names = "--upgrade",
            paramLabel = "MODE",
            description = "With --against: roll-back tests the upgrade from that version and its rollback (default),"
                    + " forward-only leaves out the rollback, and off leaves out both.")
    private String upgrade;

    @Option(
            names = "--rate",
            paramLabel = "PERCENT",
            defaultValue = "${sys:chaos.rate:-}",
            description =
                    "Set the request rates of the scenarios' readers and writers, such as 50%% (default: 100%%, or less if"
                            + " the host is short of CPUs).")
    private String rate = "";

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "Start no trial of the gate that would end more than TIME after the run began. What is"
                    + " undecided then is unproven.")
    private String budget;

    @Mixin
    private GateOptions gate;

    public TrialRequest request(Path home, boolean dryRun) {
        var reference = ReferenceRequest.of(against, againstImages, againstValues, upgrade, System.getProperties());
        var limit = Optional.ofNullable(budget == null ? System.getProperty("chaos.budget") : budget)
                .map(DurationText::parse);
        var policy = gate.request()
                .policyIf(
                        gated || limit.isPresent() || GateRequest.switchedOn(System.getProperties(), "chaos.gate"),
                        reference,
                        home);
        var count = TrialRequest.trialsOrDefault(
                trials == null ? System.getProperty("chaos.trials") : trials, policy.isPresent());
        return new TrialRequest(
                seed == null ? TrialRequest.seed(System.getProperty("chaos.seed", "")) : OptionalLong.of(seed),
                TrialRequest.number(count),
                repeatVoid,
                TrialRequest.healAfter(healAfter),
                dryRun,
                TrialRequest.budget(count, trialBudget),
                policy,
                limit,
                reference,
                tryFix || GateRequest.switchedOn(System.getProperties(), "chaos.tryFix"),
                TrialRequest.rate(rate));
    }
}
