package aeterna.chaos.gate;

import aeterna.chaos.model.History;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The trials of the version that a run measured in turns with the release. Their verdicts never fail the gate.
 *
 * @param upgrade the experiment that deploys the release over it. Its trials here are those of the control
 * @param unpaired the experiments that it lacks, or has in another form. Only their promises are checked
 * @param samePromises whether both versions promise the same. Otherwise only its trials show a raised limit or a dropped promise
 */
public record ReferenceTrials(
        String name, List<History> histories, Optional<String> upgrade, Set<String> unpaired, boolean samePromises) {
    /** One pair in each order. A single pair shows neither noise nor drift. */
    public static final int LEAST_PAIRS = 2;

    public ReferenceTrials {
        histories = List.copyOf(histories);
    }

    /** Without an upgrade. */
    public ReferenceTrials(String name, List<History> histories) {
        this(name, histories, Optional.empty(), Set.of(), false);
    }

    /** The same reference with other trials, and without its upgrade. */
    public ReferenceTrials with(List<History> trials) {
        return new ReferenceTrials(name, trials, Optional.empty(), unpaired, samePromises);
    }

    /** Its name, and how many of its trials earlier runs have measured. */
    public String label() {
        var cached = histories.stream().filter(ReferenceTrials::isCached).count();
        return name + (cached == 0 ? "" : ", with " + cached + (cached == 1 ? " cached trial" : " cached trials"));
    }

    public static boolean isCached(History trial) {
        return trial.first(ReleaseEvent.Recalled.class).isPresent();
    }

    /** Whether an attempt was short of CPU, before its fault or during it. */
    public static boolean isShortOfCpu(History attempt) {
        return ExperimentComparison.shortOfCpu(attempt);
    }

    /** Whether it runs that experiment too. One that takes turns has a number in its name. */
    public boolean runs(String experiment) {
        return !unpaired.contains(experiment) && !unpaired.contains(experiment.replaceFirst("\\[\\d+]$", ""));
    }

    boolean isUpgrade(String experiment) {
        return upgrade.filter(experiment::equals).isPresent();
    }

    /** What the trials with a verdict showed, by experiment. */
    public Map<String, Baseline.ScenarioBaseline> scenarios() {
        return histories.stream()
                .filter(history -> history.judged().verdict() != Verdict.VOID)
                .collect(Collectors.groupingBy(
                        history -> history.began().setting().scenario(),
                        Collectors.collectingAndThen(
                                Collectors.toList(), trials -> Baseline.ScenarioBaseline.of(new Series(trials)))));
    }

    /** The counted attempts at one experiment. */
    List<History> of(Series release) {
        var named = Series.of(histories.stream()
                .filter(history -> history.began().setting().scenario().equals(release.scenario()))
                .toList());
        return named.stream()
                .filter(series -> named.size() == 1 || title(series).equals(title(release)))
                .flatMap(series -> series.counted().stream())
                .toList();
    }

    private static String title(Series series) {
        return series.histories().get(0).began().experiment();
    }
}
