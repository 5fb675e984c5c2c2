package aeterna.chaos.wiring;

import aeterna.chaos.console.Console;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.gate.UpgradeComparison;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.report.GateFile;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.report.output.GateText;
import aeterna.chaos.report.output.ReportFiles;
import aeterna.chaos.verdict.trial.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the gate to a stored run, prints the result and adds it to the run's report. */
public record RunGate(GatePolicy policy, Console console) {
    /** Before any fault: refuses a requested baseline that does not match, or says that times will not be compared. */
    public void announce(Setting setting) {
        policy.promisesOnly(setting)
                .ifPresent(any -> console.layout()
                        .paragraph("The gate checks only the promises, and compares no times. Its result says why.")
                        .forEach(console.out()::println));
    }

    /**
     * Gates a run that has just ended; empty for a shard without experiments.
     *
     * @param selected the selected scenarios. Faults get their names only when they run
     */
    public Optional<GateResult> after(RunResult result, Collection<String> selected, boolean narrowed) {
        if (result.histories().isEmpty()) {
            return Optional.empty();
        }
        var names = new TreeSet<>(selected);
        names.addAll(RoundsFile.read(result.folder()).pending().keySet());
        result.histories()
                .forEach(history -> names.add(history.began().setting().scenario()));
        var scope = ShardFile.read(result.folder())
                .map(shard -> new GateScope(shard.plan().experiments(), narrowed, true))
                .orElseGet(() -> new GateScope(names, narrowed, false));
        return Optional.of(apply(result.report().orElseGet(() -> Report.read(result.folder())), scope, List.of()));
    }

    /** Gates a stored run without changing it: a narrower or looser gate must not replace the result in its report. */
    public GateResult inspect(Report run, GateScope scope) {
        var result = decide(run, scope, List.of());
        VerdictConditions.release(run.histories()).ifPresent(console.out()::println);
        return result;
    }

    /** Gates a run, keeps the objections of its shards' gates, and adds the result to its report. */
    public GateResult apply(Report run, GateScope scope, List<GateResult> shards) {
        console.out().println();
        var result = decide(run, scope, shards);
        var gated = run.with(run.context().gated(result));

        GateFile.write(gated, result);
        ReportFiles.write(gated);
        var measured = RoundsFile.referenceTrials(run.folder()).histories().stream()
                .filter(trial -> !ReferenceTrials.isCached(trial))
                .toList();
        RunReporter.printSummary(gated, TimeSpent.of(measured).total(), console);
        VerdictConditions.release(run.histories()).ifPresent(console.out()::println);
        return result;
    }

    private GateResult decide(Report run, GateScope scope, List<GateResult> shards) {
        var rounds = RoundsFile.read(run.folder());
        var reference = RoundsFile.referenceTrials(run.folder());
        var rules = rules(policy, rounds, reference.histories());
        var unfinished = rounds.unfinished(run.histories());
        var lacking = new ArrayList<>(run.incomplete());
        Stream.concat(run.damage().stream(), reference.damage().stream())
                .forEach(damage -> lacking.add(damage.getMessage()));
        var missing = unfinished.entrySet().stream()
                .filter(pending -> !scope.narrowed() || scope.selected().contains(pending.getKey()))
                .map(pending -> pending.getKey() + ": " + pending.getValue())
                .toList();
        var untested = rounds.upgrade().map(RoundsFile.UpgradeState::unproven).orElse(List.of());
        untested.forEach(line -> lacking.add("not tested: " + line));
        var measured =
                rounds.upgrade().filter(RoundsFile.UpgradeState::withoutTestbed).isPresent()
                        ? GateResult.unmeasured(rounds.reference().orElseThrow().name())
                        : rules.compare(run.histories(), scope);
        var result = measured.and(List.of(), lacking).without(notTested(rounds, scope));
        var left = Stream.concat(
                        missing.stream(),
                        rounds
                                .upgrade()
                                .filter(RoundsFile.UpgradeState::othersPending)
                                .map(any -> "the other experiments, because the run ended with the upgrade")
                                .stream())
                .toList();
        for (var shard : shards) {
            result = result.and(shard.worse(), shard.unproven());
        }
        // A failed gate needs no further evidence.
        result = result.failed() ? result.without(left) : result.and(List.of(), left);
        // Only a run that left experiments unfinished lists those that pass.
        var proven = run.series().stream()
                .filter(series ->
                        !unfinished.isEmpty() && !unfinished.containsKey(series.scenario()) && rules.passes(series))
                .map(Series::scenario)
                .toList();
        // Further trials would not test what was left out, or correct an experiment.
        var lacksEvidence = untested.isEmpty()
                && run.series().stream()
                        .noneMatch(series ->
                                !series.asExpected() && series.decisive().needsCorrection())
                && UpgradeComparison.unprovenMigration(run.histories()).isEmpty()
                && !result.failed()
                && !result.unproven().isEmpty();
        var next = lacksEvidence ? Optional.of(Words.sentence(nextStep(run))) : Optional.<String>empty();
        new GateText(console.layout()).of(result, proven, next).forEach(console.out()::println);
        return result;
    }

    private static GatePolicy rules(GatePolicy policy, RoundsFile rounds, List<History> ofReference) {
        return rounds.reference()
                .map(named -> policy.against(named.with(ofReference, rounds.upgradeExperiment())))
                .orElse(policy);
    }

    /** The experiments that are as expected, and yet fail the gate. */
    static Set<String> regressed(GatePolicy policy, Report run) {
        var rules = rules(
                policy,
                RoundsFile.read(run.folder()),
                RoundsFile.referenceTrials(run.folder()).histories());
        return run.series().stream()
                .filter(series -> series.asExpected() && rules.fails(series))
                .map(Series::scenario)
                .collect(Collectors.toSet());
    }

    private static List<String> notTested(RoundsFile rounds, GateScope scope) {
        return rounds.upgrade()
                .map(RoundsFile.UpgradeState::notTested)
                .orElseGet(() -> List.of("the upgrade from the previous version"
                        + (rounds.reference().isEmpty()
                                ? ", because that needs --against"
                                : scope.shard() ? ", because it is not in this shard" : "")));
    }

    private static String nextStep(Report run) {
        if (run.series().stream()
                .anyMatch(series -> series.deciding().stream()
                        .anyMatch(attempt -> attempt.all(Finding.class).anyMatch(Finding::starved)
                                && !series.awaitsAttempts(attempt)))) {
            return "more trials cannot make up for CPU starvation. Start a new run on a host with more free CPUs";
        }
        return "to add trials, "
                + (run.merge().isPresent()
                        ? "resume the shards with --gate, and merge them again"
                        : "repeat the run with --gate --resume " + run.folder().name())
                + ". If that adds none, see docs/guides/release-gate.md";
    }
}
