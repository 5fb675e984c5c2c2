package aeterna.chaos.trials;

import aeterna.chaos.gate.UpgradeComparison;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The trials of the upgrade, and those of its control, until their comparison is decided. The control counts for the reference. */
public final class UpgradeTrials implements TrialSource {
    public static final WantedStack NEW_REFERENCE = WantedStack.of(StackVersion.REFERENCE, WantedStack.Wear.NONE);

    private final String name;
    private final RoundRules rules;
    private final Scenario upgrade;
    private final Function<List<ReleaseEvent.ReplacedWorkload>, Scenario> restart;
    private final Consumer<Boolean> afterTrial;
    private Duration cost = Duration.ZERO;
    private boolean stuck;

    /**
     * Takes the scenarios of the upgrade and of its control.
     *
     * @param afterTrial hears whether a trial's result is worth showing before the next one
     */
    public UpgradeTrials(
            String name,
            RoundRules rules,
            Scenario upgrade,
            Function<List<ReleaseEvent.ReplacedWorkload>, Scenario> restart,
            Consumer<Boolean> afterTrial) {
        this.name = name;
        this.rules = rules;
        this.upgrade = upgrade;
        this.restart = restart;
        this.afterTrial = afterTrial;
    }

    @Override
    public Optional<PlannedTrial> next(TrialLog soFar) {
        if (stuck || !soFar.fits(NEW_REFERENCE, cost)) {
            return Optional.empty();
        }
        if (unfinished(StackVersion.RELEASE, soFar).isPresent()) {
            return Optional.of(planned(upgrade, StackVersion.RELEASE, "release", soFar));
        }
        var comparison = comparison(soFar).orElseThrow();
        return switch (comparison.next()) {
            case UPGRADE -> Optional.of(planned(upgrade, StackVersion.RELEASE, "release", soFar));
            case CONTROL ->
                Optional.of(planned(
                        restart.apply(comparison.replaced()),
                        StackVersion.REFERENCE,
                        "restart of the reference",
                        soFar));
            case NONE -> Optional.empty();
        };
    }

    private PlannedTrial planned(Scenario scenario, StackVersion measured, String what, TrialLog soFar) {
        var attempts = unfinished(measured, soFar)
                .or(() -> trial(measured, soFar.lastTrial(name, measured) + 1, soFar))
                .orElseThrow();
        var label = "round " + attempts.trials().get(0).number() + ", " + what;
        return new PlannedTrial(name, scenario, attempts, NEW_REFERENCE, measured, label);
    }

    private Optional<Repetition> unfinished(StackVersion version, TrialLog soFar) {
        return trial(version, Math.max(1, soFar.lastTrial(name, version)), soFar);
    }

    private Optional<Repetition> trial(StackVersion version, int number, TrialLog soFar) {
        return Repetition.single(soFar.attempts(name, version), number, Trial.OPEN_ENDED, rules.repeatVoid());
    }

    @Override
    public void ended(TrialOutcome outcome, TrialLog soFar) {
        if (outcome.attempts().isEmpty()) {
            stuck = true;
            outcome.rethrow();
            return;
        }
        var last = outcome.attempts().getLast();
        var verdict = last.judged().verdict();
        // A trial that proved nothing even when it was repeated would only use up the budget again.
        stuck = verdict == Verdict.VOID;
        cost = outcome.took().dividedBy(outcome.attempts().size());
        // A HELD upgrade is no pass while its comparison can still fail the gate.
        var passed = verdict == Verdict.HELD
                && comparison(soFar)
                        .filter(known -> known.next() == UpgradeComparison.NextTrial.NONE && !known.fails())
                        .isPresent();
        afterTrial.accept(verdict == Verdict.BROKEN || passed);
    }

    /** Whether the upgrade fails the gate. */
    public boolean failed(TrialLog soFar) {
        return comparison(soFar).filter(UpgradeComparison::fails).isPresent();
    }

    /** All attempts at the upgrade; empty if there was none. */
    public Optional<Series> series(TrialLog soFar) {
        var all = soFar.attempts(name, StackVersion.RELEASE);
        return all.isEmpty() ? Optional.empty() : Optional.of(new Series(all));
    }

    private Optional<UpgradeComparison> comparison(TrialLog soFar) {
        return series(soFar)
                .map(series -> new UpgradeComparison(
                        series,
                        soFar.attempts(name, StackVersion.REFERENCE),
                        rules.policy().tolerance()));
    }
}
