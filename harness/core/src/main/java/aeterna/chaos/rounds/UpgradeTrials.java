package aeterna.chaos.rounds;

import aeterna.chaos.gate.UpgradeComparison;
import aeterna.chaos.model.History;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the trials of the upgrade, and those of its control, until their comparison is decided. */
public final class UpgradeTrials {
    private final RoundRules rules;
    private final UpgradeRunner stage;
    private final Map<StackVersion, List<History>> attempts = new EnumMap<>(StackVersion.class);
    private Duration cost = Duration.ZERO;

    /** What the trials run on. */
    public interface UpgradeRunner {
        /** The time since the run began. */
        Duration elapsed();

        /** The attempts of the run that is being resumed. Those of the reference are the control's. */
        List<History> earlier(StackVersion version);

        /** Upgrades a newly installed reference once. Returns the attempts; none if an error prevented them. */
        List<History> upgrade(Repetition trial);

        /** Restarts those workloads of a newly installed reference once. */
        List<History> restart(List<ReleaseEvent.ReplacedWorkload> workloads, Repetition trial);
    }

    public UpgradeTrials(RoundRules rules, UpgradeRunner stage) {
        this.rules = rules;
        this.stage = stage;
        for (var version : StackVersion.values()) {
            attempts.put(version, new ArrayList<>(stage.earlier(version)));
        }
    }

    /** Returns when no trial is needed, none fits in the budget, or one proved nothing even when it was repeated. */
    public void run() {
        var next = next();
        while (next.isPresent() && fits() && runTrial(next.get())) {
            next = next();
        }
    }

    /** Whether {@link #run} would do anything. */
    public boolean due() {
        return next().isPresent();
    }

    /** Whether the upgrade fails the gate. */
    public boolean failed() {
        return comparison().filter(UpgradeComparison::fails).isPresent();
    }

    /** All attempts at the upgrade; empty if there was none. */
    public Optional<Series> series() {
        return Optional.of(attempts.get(StackVersion.RELEASE))
                .filter(all -> !all.isEmpty())
                .map(Series::new);
    }

    private Optional<UpgradeComparison> comparison() {
        return series().map(series -> new UpgradeComparison(
                series, attempts.get(StackVersion.REFERENCE), rules.policy().tolerance()));
    }

    private Optional<StackVersion> next() {
        if (unfinished(StackVersion.RELEASE).isPresent()) {
            return Optional.of(StackVersion.RELEASE);
        }
        return switch (comparison().orElseThrow().next()) {
            case UPGRADE -> Optional.of(StackVersion.RELEASE);
            case CONTROL -> Optional.of(StackVersion.REFERENCE);
            case NONE -> Optional.empty();
        };
    }

    private int lastNumber(StackVersion version) {
        return attempts.get(version).stream()
                .mapToInt(attempt -> attempt.began().setting().trial().number())
                .max()
                .orElse(0);
    }

    private Optional<Repetition> trial(StackVersion version, int number) {
        return Repetition.single(attempts.get(version), number, Trial.OPEN_ENDED, rules.repeatVoid());
    }

    private Optional<Repetition> unfinished(StackVersion version) {
        return trial(version, Math.max(1, lastNumber(version)));
    }

    private boolean fits() {
        return cost.isZero()
                || rules.budget()
                        .map(budget -> stage.elapsed().plus(cost).compareTo(budget) <= 0)
                        .orElse(true);
    }

    /** A runner must not repeat an attempt by itself, because the next one needs a new installation. Returns whether it has a verdict. */
    private boolean runTrial(StackVersion version) {
        var whole = unfinished(version)
                .or(() -> trial(version, lastNumber(version) + 1))
                .orElseThrow();
        var made = new ArrayList<History>();
        do {
            var began = stage.elapsed();
            var next = made.isEmpty()
                    ? whole.trials().get(0)
                    : made.get(made.size() - 1).began().setting().trial().again();
            var once = new Repetition(List.of(next), false, attempts.get(version), Optional.empty());
            var results = version == StackVersion.RELEASE
                    ? stage.upgrade(once)
                    : stage.restart(comparison().orElseThrow().replaced(), once);
            cost = stage.elapsed().minus(began);
            if (results.isEmpty()) {
                return false;
            }
            made.addAll(results);
            attempts.get(version).addAll(results);
        } while (!Thread.currentThread().isInterrupted() && whole.repeats(made) && fits());
        return made.get(made.size() - 1).judged().verdict() != Verdict.VOID;
    }
}
