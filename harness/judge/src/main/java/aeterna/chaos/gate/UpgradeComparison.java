package aeterna.chaos.gate;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.results.SideBySide;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The upgrades to a release, compared with their expectation and then with the control: a restart of the same workloads of the
 * reference. The control is the disruption that any deployment causes, so only what exceeds it is the release's.
 */
public final class UpgradeComparison {
    /** A restart that loses a few requests does so by chance, so a small difference counts only if it is in every trial. */
    private static final int MOST_PAIRS = 3;

    private static final int NAMED = 10;

    private final Series series;
    private final List<History> restarts;
    private final SlowdownTolerance tolerance;
    private final List<ReleaseEvent.UpgradeMeasured> upgrades;
    private final List<ReleaseEvent.StepDisruption> controls;

    /** The trial that the comparison needs next. */
    public enum NextTrial {
        UPGRADE,
        CONTROL,
        NONE
    }

    /** The two ways to measure how long requests were disrupted. */
    private enum Length {
        DOWNTIME("had a downtime of"),
        RECOVERY("disrupted requests for");

        private final String words;

        Length(String words) {
            this.words = words;
        }

        long millis(ReleaseEvent.StepDisruption step) {
            return (this == DOWNTIME ? step.downtime() : step.recoveryTime()).toMillis();
        }

        long millis(ReleaseEvent.UpgradeMeasured trial) {
            return Math.max(
                    millis(trial.upgrade()), trial.rollback().map(this::millis).orElse(0L));
        }
    }

    /** @param restarts the attempts at the control */
    public UpgradeComparison(Series series, List<History> restarts, SlowdownTolerance tolerance) {
        this.series = series;
        this.restarts = restarts;
        this.tolerance = tolerance;
        upgrades = proven(series.counted())
                .flatMap(history -> history.first(ReleaseEvent.UpgradeMeasured.class).stream())
                .toList();
        controls = proven(restarts)
                .flatMap(history -> history.first(ReleaseEvent.DisruptionMeasured.class).stream())
                .map(ReleaseEvent.DisruptionMeasured::disruption)
                .toList();
    }

    private static Stream<History> proven(List<History> attempts) {
        return attempts.stream().filter(history -> history.judged().verdict() != Verdict.VOID);
    }

    /** The workloads that the control restarts. */
    public List<ReleaseEvent.ReplacedWorkload> replaced() {
        return upgrades.stream()
                .flatMap(trial -> trial.replaced().stream())
                .distinct()
                .toList();
    }

    /** Without a replaced pod, the control is to do nothing, which disrupts nothing. */
    private boolean hasControl() {
        return !replaced().isEmpty() && replaced().stream().allMatch(ReleaseEvent.ReplacedWorkload::restartable);
    }

    public NextTrial next() {
        // No control excuses a broken promise.
        if (!series.asExpected()
                || Stream.of(Length.values()).anyMatch(length -> state(length) == ComparisonState.WORSE)
                || Stream.of(Length.values()).allMatch(length -> state(length) == ComparisonState.FINE)) {
            return NextTrial.NONE;
        }
        return hasControl() && controls.size() < upgrades.size() ? NextTrial.CONTROL : NextTrial.UPGRADE;
    }

    /** Whether the upgrade fails the gate. */
    public boolean fails() {
        return !comparison().worse.isEmpty();
    }

    private ComparisonState state(Length length) {
        if (upgrades.isEmpty() || (!replaced().isEmpty() && !hasControl())) {
            return ComparisonState.FINE;
        }
        var excess = least(length) - control(length);
        if (excess <= margin(length)) {
            return ComparisonState.FINE;
        }
        var pairs = hasControl() ? Math.min(upgrades.size(), controls.size()) : upgrades.size();
        var clear = length == Length.DOWNTIME && certainDowntime() > 2 * (worstControl(length) + margin(length));
        return pairs >= (clear ? 1 : MOST_PAIRS) ? ComparisonState.WORSE : ComparisonState.SUSPICIOUS;
    }

    /** A busy host can stall any one trial. */
    private long certainDowntime() {
        return upgrades.stream()
                .mapToLong(trial -> Stream.concat(Stream.of(trial.upgrade()), trial.rollback().stream())
                        .mapToLong(step -> step.certainDowntime().toMillis())
                        .max()
                        .orElseThrow())
                .min()
                .orElseThrow();
    }

    private double least(Length length) {
        return upgrades.stream().mapToDouble(length::millis).min().orElseThrow();
    }

    /** The host may have stalled a control. One that it can explain for the most part excuses a release only if another one agrees. */
    private double control(Length length) {
        var undisturbed = controls.stream()
                .filter(step -> step.certainDowntime().multipliedBy(2).compareTo(step.downtime()) >= 0);
        var repeated = controls.stream()
                .sorted(Comparator.<ReleaseEvent.StepDisruption>comparingLong(length::millis)
                        .reversed())
                .skip(1);
        return Stream.concat(undisturbed, repeated)
                .mapToDouble(length::millis)
                .max()
                .orElse(0);
    }

    private double worstControl(Length length) {
        return controls.stream().mapToDouble(length::millis).max().orElse(0);
    }

    private double margin(Length length) {
        var limit = series.counted().stream()
                .flatMap(history -> history.all(Finding.class))
                .filter(finding -> PromiseIds.covers("recoveryTime", finding.id()))
                .flatMap(finding -> finding.limit().stream())
                .mapToDouble(Duration::toMillis)
                .min()
                .orElse(0);
        return tolerance.millis(limit, control(length));
    }

    ExperimentComparison comparison() {
        var comparison = ExperimentComparison.withExpectation(series, restarts, "a restart of the reference");
        if (series.asExpected()) {
            Stream.of(ComparisonState.WORSE, ComparisonState.SUSPICIOUS)
                    .flatMap(state -> Stream.of(Length.values()).filter(length -> state(length) == state))
                    .findFirst()
                    .ifPresent(length -> comparison.add(state(length), excess(length)));
        }
        unprovenMigration(series.histories())
                .ifPresent(tables -> comparison.unproven.add(series.scenario() + ": " + tables));
        replaced().stream()
                .filter(workload -> !workload.restartable())
                .findFirst()
                .ifPresent(workload -> comparison.notCompared.add(series.scenario() + ": its disruption, because "
                        + workload + " cannot be restarted as a control"));
        proven(series.counted()).findFirst().ifPresent(first -> comparison.figures.addAll(figures(first)));
        return comparison;
    }

    /** Why those attempts cannot prove an upgrade, however many follow; empty if their migrations leave no doubt. */
    public static Optional<String> unprovenMigration(List<History> attempts) {
        return Stream.of(lostSeed(attempts), uncomparedSeed(attempts), unseededLocks(attempts))
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + ". Also, " + other);
    }

    /** A deletion or a change may be intended, which only the release can say. */
    private static Optional<String> lostSeed(List<History> attempts) {
        var subjects = proven(attempts)
                .flatMap(history -> history.all(MigrationEvent.class))
                .flatMap(event -> switch (event) {
                    case MigrationEvent.RowsLost lost when lost.unproven() -> Stream.of(lost.table());
                    case MigrationEvent.SampleChanged changed when changed.unproven() -> Stream.of(changed.subject());
                    default -> Stream.empty();
                });
        return named(subjects)
                .map(names -> "old data was removed or changed in " + names
                        + ". If that is intended, list the table under 'changedTables'");
    }

    private static Optional<String> uncomparedSeed(List<History> attempts) {
        var tables = proven(attempts)
                .flatMap(history -> history.all(MigrationEvent.SeedNotCompared.class))
                .map(MigrationEvent.SeedNotCompared::table);
        return named(tables)
                .map(names -> "old data in " + names + " could not be compared. The reason is under 'not tested'");
    }

    private static Optional<String> unseededLocks(List<History> attempts) {
        var tables = proven(attempts)
                .flatMap(history -> history.all(MigrationEvent.TableLocked.class))
                .filter(MigrationEvent.TableLocked::unproven)
                .map(MigrationEvent.TableLocked::table);
        return named(tables)
                .map(names -> "a migration blocks the writes to " + names
                        + " for a time that grows with the table, and no seed has rows for it."
                        + " Load as many rows as production has with 'seed', or list the table under 'smallTables'");
    }

    private static Optional<String> named(Stream<String> names) {
        var sorted = names.distinct().sorted().toList();
        return sorted.isEmpty() ? Optional.empty() : Optional.of(Words.first(NAMED, sorted));
    }

    private String excess(Length length) {
        var best =
                upgrades.stream().min(Comparator.comparingLong(length::millis)).orElseThrow();
        var control = !hasControl()
                ? "it replaced no pod"
                : controls.isEmpty()
                        ? "a restart of the reference was not measured"
                        : "a restart of the reference " + ExperimentComparison.words(control(length));
        return (length.millis(best.upgrade()) == length.millis(best) ? "the upgrade " : "the rollback ") + length.words
                + " "
                + ExperimentComparison.words(least(length)) + (hasControl() && !controls.isEmpty() ? ", " : ", and ")
                + control
                + ". The margin is " + ExperimentComparison.words(margin(length));
    }

    private List<SideBySide> figures(History first) {
        var figures = new Figures(series.scenario());
        var measured = first.first(ReleaseEvent.UpgradeMeasured.class);
        var levels = first.first(RunEvent.ServiceMeasured.class);
        if (measured.isEmpty()
                || levels.isEmpty()
                || first.first(RunEvent.FaultStuck.class).isPresent()) {
            return List.of();
        }
        figures.latency(
                List.of(measured.get().latency()), List.of(levels.get().levels().before()));
        figures.disruption(
                upgrades.stream()
                        .map(trial -> Stream.concat(Stream.of(trial.upgrade()), trial.rollback().stream())
                                .max(Comparator.comparing(ReleaseEvent.StepDisruption::downtime))
                                .orElseThrow())
                        .toList(),
                controls);
        var used = first.all(ReleaseEvent.ResourcesUsed.class).toList();
        if (used.size() == 2) {
            figures.resources(used.get(1), used.get(0));
        }
        return figures.all();
    }
}
