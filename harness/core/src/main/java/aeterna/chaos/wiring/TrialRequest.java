package aeterna.chaos.wiring;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.release.ReferenceRequest;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.trials.RoundRules;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * How each experiment is run.
 *
 * @param seed the seed of all random choices; empty for a random seed
 * @param number how many trials of each, at least 1; the least number if there is a budget
 * @param repeatVoid whether a VOID is repeated if its cause does not depend on the outcome, or is a lack of CPUs
 * @param healAfter when to remove a fault although clients have not recovered; empty for each experiment's timeout
 * @param dryRun true to print the targets without injecting any fault
 * @param budget how long each experiment may add trials until a sequential test decides; empty for a fixed number of trials
 * @param gate the rules of the gate; empty if the run is not gated
 * @param against the version that a gated run also measures
 * @param options the other settings
 */
public record TrialRequest(
        OptionalLong seed,
        int number,
        boolean repeatVoid,
        Optional<Duration> healAfter,
        boolean dryRun,
        Optional<Duration> budget,
        Optional<GatePolicy> gate,
        Optional<ReferenceRequest> against,
        RunOptions options) {
    private static final String AUTO = "auto";

    /** Enough for 30 trials of an experiment that takes 90 s. */
    private static final Duration DEFAULT_BUDGET = Duration.ofMinutes(45);

    /** Twice the usual promise of 30 s, and the time allowed for rescheduling. Removing a fault earlier could hide a missed promise. */
    private static final Duration EARLIEST = Duration.ofSeconds(60);

    public TrialRequest {
        if (against.isPresent() && budget.isEmpty() && number < ReferenceTrials.LEAST_PAIRS) {
            throw new Problem(
                    "--against needs at least " + ReferenceTrials.LEAST_PAIRS + " trials of each version",
                    "Omit --trials, or specify more.");
        }
    }

    /** Trials without a reference, and without a limit for the whole run. */
    public TrialRequest(
            OptionalLong seed,
            int number,
            boolean repeatVoid,
            Optional<Duration> healAfter,
            boolean dryRun,
            Optional<Duration> budget,
            Optional<GatePolicy> gate) {
        this(seed, number, repeatVoid, healAfter, dryRun, budget, gate, Optional.empty(), RunOptions.none());
    }

    /** A fixed number of trials, without a gate. */
    public TrialRequest(
            OptionalLong seed, int number, boolean repeatVoid, Optional<Duration> healAfter, boolean dryRun) {
        this(seed, number, repeatVoid, healAfter, dryRun, Optional.empty(), Optional.empty());
    }

    /** What the options ask for. With {@code dryRun}, it is a dry run whatever they say. */
    public static TrialRequest of(RunOptions options, Path home, boolean dryRun) {
        var reference = ReferenceRequest.of(options);
        var gate = GateRequest.of(options)
                .policyIf(options.isOn(RunOption.GATE) || runBudget(options).isPresent(), reference, home);
        var trials = options.given(RunOption.TRIALS).orElse(gate.isPresent() ? AUTO : "1");
        return new TrialRequest(
                seed(options.text(RunOption.SEED)),
                number(trials),
                options.isOn(RunOption.REPEAT_VOID),
                healAfter(options.text(RunOption.HEAL_AFTER)),
                options.isOn(RunOption.DRY_RUN) || dryRun,
                budget(trials, options.text(RunOption.TRIAL_BUDGET)),
                gate,
                reference,
                options);
    }

    /** The time for a whole gated run; empty for no limit. */
    public Optional<Duration> runBudget() {
        return runBudget(options);
    }

    private static Optional<Duration> runBudget(RunOptions options) {
        return options.given(RunOption.BUDGET).map(DurationText::parse);
    }

    /** Whether each BROKEN experiment is repeated with the patches of its fix. */
    public boolean tryFix() {
        return options.isOn(RunOption.TRY_FIX);
    }

    /** Parses a seed; empty for an empty string. */
    public static OptionalLong seed(String text) {
        try {
            return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException notANumber) {
            throw new Problem(
                    "the seed '" + text + "' is not an integer",
                    "Copy the seed from a report, or omit it.",
                    notANumber);
        }
    }

    /** The number of trials in a text; 1 for {@code auto}, which is the least that it runs. */
    public static int number(String text) {
        if (text.equals(AUTO)) {
            return 1;
        }
        if (!text.matches("[1-9][0-9]{0,2}")) {
            throw new Problem("invalid number of trials '" + text + "'", "Specify an integer from 1 to 999, or auto.");
        }
        return Integer.parseInt(text);
    }

    /** The time budget that those texts of the trials and the budget ask for; empty for a fixed number of trials. */
    public static Optional<Duration> budget(String trials, String budget) {
        if (trials.equals(AUTO)) {
            return Optional.of(budget.isEmpty() ? DEFAULT_BUDGET : DurationText.parse(budget));
        }
        if (!budget.isEmpty()) {
            throw new Problem(
                    "a trial budget has no effect on a fixed number of trials",
                    "Add --trials auto (Maven: -Dchaos.trials=auto), or omit the budget.");
        }
        return Optional.empty();
    }

    /** Whether the experiments take turns, instead of running all their trials at once. */
    public boolean usesRounds() {
        return gate.isPresent() && !dryRun;
    }

    /** Whether trials of the reference may come from earlier runs. A fixed number of trials, or a proof, asks for turns in this run. */
    boolean usesCache() {
        return budget.isPresent()
                && gate.filter(policy -> !policy.tolerance().needsProof()).isPresent()
                && usesRounds();
    }

    RoundRules roundRules(Optional<RoundsFile.MeasuredReference> reference) {
        var policy = gate.orElseThrow();
        var paired = reference.map(known -> policy.against(known.with(List.of(), Optional.empty())));
        return new RoundRules(paired.orElse(policy), number, budget, repeatVoid);
    }

    /** The trials that an experiment still needs after those earlier attempts. */
    Repetition after(List<History> earlier) {
        Predicate<Series> decided =
                series -> gate.map(policy -> policy.decided(series)).orElseGet(series::decided);
        return budget.map(
                        time -> Repetition.sequential(earlier, new Repetition.StoppingRule(time, decided), repeatVoid))
                .orElseGet(() -> Repetition.toComplete(earlier, number, repeatVoid));
    }

    /** Parses the time after which a fault is removed; empty for an empty string. */
    public static Optional<Duration> healAfter(String text) {
        var given = Optional.of(text).filter(said -> !said.isEmpty()).map(DurationText::parse);
        if (given.filter(time -> time.compareTo(EARLIEST) < 0).isPresent()) {
            throw new Problem(
                    "--heal-after " + text
                            + " is too short: removing the fault that early could hide a missed recovery time",
                    "Specify 60s or more.");
        }
        return given;
    }

    /**
     * The clients' request rates, in percent of those that the scenarios declare; empty to fit them to the host. The percent sign is
     * required, because a plain number could mean requests per second.
     */
    public OptionalInt rate() {
        var text = options.text(RunOption.RATE);
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        if (!text.matches("[1-9][0-9]{1,2} ?%")) {
            throw new Problem("invalid rate '" + text + "'", "Specify a percentage from 10% to 999%, such as 25%.");
        }
        return OptionalInt.of(Integer.parseInt(text.replace("%", "").strip()));
    }

    /** The request rates before any are fitted to the host. */
    public int ratePercent() {
        return rate().orElse(ExperimentConditions.FULL_RATE);
    }

    /** The experiment with this run's request rates and fault duration. */
    Experiment adjust(Experiment declared) {
        var scaled = declared.atRate(ratePercent());
        return healAfter.map(scaled::healAfter).orElse(scaled);
    }

    /** The given seed, or else the resumed run's, or else a random one. */
    long seedOr(OptionalLong ofRun) {
        return seed.orElseGet(() -> ofRun.orElseGet(() -> new SecureRandom().nextInt(1, Integer.MAX_VALUE)));
    }
}
