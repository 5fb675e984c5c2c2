package aeterna.chaos.gate;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.model.results.SideBySide;
import aeterna.chaos.verdict.trial.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules of the gate. They depend only on the trials, so {@code run --gate} and a later {@code chaos gate} agree.
 *
 * @param baseline empty to check only the promises
 * @param requested whether the user asked for a comparison. The baseline must then have each selected experiment
 * @param reference the version that takes the place of a baseline
 */
public record GatePolicy(
        Optional<Baseline> baseline,
        boolean requested,
        SlowdownTolerance tolerance,
        Optional<ReferenceTrials> reference) {
    /** More experiments than this are counted, not named. */
    private static final int NAMED = 3;

    private static final String HOW_TO_COMPARE =
            "To compare times, use --against REF, or record a baseline with ./chaos baseline";
    private static final String ALTERNATIVES =
            "Alternatively, measure both versions in one run with --against REF, or check only the promises with"
                    + " --no-baseline.";

    /** A gate without a reference. */
    public GatePolicy(Optional<Baseline> baseline, boolean requested, SlowdownTolerance tolerance) {
        this(baseline, requested, tolerance, Optional.empty());
    }

    /** A requested comparison with the default tolerance. */
    public GatePolicy(Baseline baseline) {
        this(Optional.of(baseline), true, SlowdownTolerance.DEFAULT);
    }

    /** The same tolerance, applied to those trials of a reference. */
    public GatePolicy against(String name, List<History> trials) {
        return against(new ReferenceTrials(name, trials));
    }

    public GatePolicy against(ReferenceTrials trials) {
        return new GatePolicy(Optional.empty(), false, tolerance, Optional.of(trials));
    }

    /**
     * Why only the promises of a run in that setting are checked; empty if the baseline applies.
     *
     * @throws Problem if the baseline does not match
     */
    public Optional<String> promisesOnly(Setting setting) {
        if (reference.isPresent()) {
            return Optional.empty();
        }
        if (baseline.isEmpty()) {
            return Optional.of("no baseline is in use. " + HOW_TO_COMPARE);
        }
        // Skipping the baseline would switch the comparison off unnoticed.
        baseline.get().mismatch(setting).ifPresent(mismatch -> {
            throw new Problem(mismatch.getMessage(), mismatch.remedy() + " " + ALTERNATIVES);
        });
        return Optional.empty();
    }

    /** Whether an experiment has had enough trials. Without a baseline, one is enough. */
    public boolean decided(Series series) {
        return comparison(series).decided();
    }

    /** The times and rates for which an experiment needs further trials, one line each; empty if it is {@link #decided}. */
    public List<String> doubts(Series series) {
        var comparison = comparison(series);
        return comparison.decided() ? List.of() : List.copyOf(comparison.doubts);
    }

    /** Whether an experiment fails the gate. */
    public boolean fails(Series series) {
        return !comparison(series).worse.isEmpty()
                || !lostCapabilities(series.histories()).isEmpty();
    }

    /** Whether an experiment would pass the gate by itself. */
    public boolean passes(Series series) {
        var alone = reference
                .filter(trials -> !trials.isUpgrade(series.scenario()))
                .map(trials -> against(trials.with(trials.histories())))
                .orElse(this);
        return alone.compare(series.histories(), GateScope.only(List.of(series.scenario())))
                        .exitCode()
                == 0;
    }

    /**
     * Applies the gate to a run. Any experiment can fail it, but only required ones can be unproven.
     *
     * @param histories at least one
     * @throws Problem if the baseline does not match
     */
    public GateResult compare(List<History> histories, GateScope scope) {
        var setting = histories.get(0).began().setting();
        var leftOut = leftOut(histories);

        var all = Series.of(histories);
        var names = all.stream().map(Series::scenario).toList();
        var required = scope.required(
                names, baseline.map(known -> known.scenarios().keySet()).orElse(Set.of()));

        // No selection leaves the upgrade out.
        reference.flatMap(ReferenceTrials::upgrade).ifPresent(required::add);
        var worse = new ArrayList<>(lostCapabilities(histories));
        var unproven = new ArrayList<>(newAssumptions(histories));
        var notCompared = new ArrayList<>(leftOut.stream().toList());
        var times = new ArrayList<GateResult.GatedTime>();
        var figures = new ArrayList<SideBySide>();
        for (var series : all) {
            var name = series.scenario();
            var comparison = comparison(series);
            worse.addAll(comparison.worse);
            (required.contains(name) ? unproven : notCompared).addAll(comparison.unproven);
            notCompared.addAll(comparison.notCompared);
            times.addAll(comparison.times);
            // CPU and memory are figures of the versions, so the first experiment that has them stands for all.
            var known = figures.stream().map(SideBySide::workload).toList();
            comparison.figures.stream()
                    .filter(figure -> figure.workload().isEmpty() || !known.contains(figure.workload()))
                    .forEach(figures::add);
            if (requested
                    && scope.narrowed()
                    && required.contains(name)
                    && series.verdict() != Verdict.VOID
                    && !baseline.orElseThrow().scenarios().containsKey(name)) {
                unproven.add(name + " is not in the baseline");
            }
        }
        baseline.ifPresent(known -> notCompared.addAll(caveats(known, setting, names)));

        var missing = required.stream().filter(name -> !names.contains(name)).toList();
        // A failed gate needs no further evidence.
        if (!missing.isEmpty() && worse.isEmpty()) {
            unproven.add(missing.size() + " of " + required.size() + " required experiments were not run: "
                    + Words.first(NAMED, missing));
        }
        if (unproven.isEmpty()
                && !scope.shard()
                && all.stream()
                        .noneMatch(
                                series -> required.contains(series.scenario()) && series.verdict() != Verdict.VOID)) {
            unproven.add("no required experiment was applicable, so nothing is proven");
        }
        return new GateResult(
                baseline.map(Baseline::runs).orElse(List.of()),
                worse,
                unproven,
                notCompared,
                times,
                reference.map(ReferenceTrials::label),
                List.of(),
                figures);
    }

    /** A release that can do less gets fewer clients, so its verdicts alone would hide the loss. */
    private List<String> lostCapabilities(List<History> histories) {
        var before = reference
                .map(trials -> releases(trials.histories()).flatMap(release -> release.capabilities().stream()))
                .orElseGet(() -> baseline.stream().flatMap(known -> known.capabilities().stream()));
        return before.distinct()
                .filter(capability -> releases(histories)
                        .anyMatch(release -> !release.capabilities().contains(capability)))
                .map(capability -> "the release lacks a capability of the "
                        + (reference.isPresent() ? "reference" : "baseline") + ": " + capability)
                .toList();
    }

    /** The testbed also supplies a misspelled class or label, with which production could not schedule the release. */
    private List<String> newAssumptions(List<History> histories) {
        var before = reference
                .map(ReferenceTrials::histories)
                .filter(trials -> !trials.isEmpty())
                .map(trials -> assumed(trials).toList())
                .or(() -> baseline.map(Baseline::assumed));
        return before.stream()
                .flatMap(known -> assumed(histories).filter(name -> !known.contains(name)))
                .map(name -> "the testbed supplied '" + name + "', which the "
                        + (reference.isPresent() ? "reference" : "baseline")
                        + " did not need. If production has it, list it under 'productionHas' in the stack file")
                .toList();
    }

    private static Stream<String> assumed(List<History> histories) {
        return histories.stream()
                .flatMap(history -> history.began().setting().conditions().assumed().stream())
                .distinct();
    }

    private static Stream<TestedRelease> releases(List<History> histories) {
        return histories.stream()
                .map(history -> history.began().setting().conditions().release())
                .filter(release -> release.title().isPresent());
    }

    private static List<String> caveats(Baseline used, Setting setting, List<String> experiments) {
        var lines = new ArrayList<String>();
        var unknown = experiments.stream()
                .filter(name -> !used.scenarios().containsKey(name))
                .toList();
        if (!unknown.isEmpty()) {
            lines.add("the baseline lacks " + Words.first(NAMED, unknown));
        }
        if (used.flavours().isEmpty() && !setting.flavours().isEmpty()) {
            lines.add("the baseline does not record its flavours, substitutes and node timers");
        }
        used.hostCaveat(setting).ifPresent(lines::add);
        if (used.runs().contains(setting.run())) {
            lines.add("this run is part of the baseline, so the comparison is not independent");
        }
        return lines;
    }

    private Optional<String> leftOut(List<History> histories) {
        return histories.stream()
                .flatMap(history -> promisesOnly(history.began().setting()).stream())
                .findFirst();
    }

    /** Whether the reference has no trial of an experiment, and none could change its result. */
    public boolean sparesReference(Series series) {
        return reference
                        .filter(trials ->
                                trials.samePromises() && trials.of(series).isEmpty())
                        .isPresent()
                && new WithinMargin(tolerance).test(series);
    }

    private ExperimentComparison comparison(Series series) {
        if (reference.filter(trials -> trials.isUpgrade(series.scenario())).isPresent()) {
            return new UpgradeComparison(series, reference.get().of(series), tolerance).comparison();
        }
        if (reference.filter(trials -> !trials.runs(series.scenario())).isPresent()) {
            var alone = ExperimentComparison.withBaseline(series, Optional.empty(), tolerance);
            alone.notCompared.add(series.scenario() + ": the reference does not have this experiment");
            return alone;
        }
        if (sparesReference(series)) {
            var alone = ExperimentComparison.withBaseline(series, Optional.empty(), tolerance);
            alone.notCompared.add(
                    series.scenario() + ": the reference was not measured, because every figure is within its margin");
            return alone;
        }
        return reference.isPresent()
                ? ExperimentComparison.withReference(series, reference.get().of(series), tolerance)
                : ExperimentComparison.withBaseline(
                        series, baseline.map(known -> known.scenarios().get(series.scenario())), tolerance);
    }
}
