package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A promise that broke a requirement in a way that no time describes, such as by lost writes or by scattered errors. */
public record BrokenPromise(String experiment, String promise, String symptom) {
    /** The first one, with a safety violation before all others. */
    static Optional<BrokenPromise> of(List<RequirementTrials> experiments) {
        return experiments.stream()
                .flatMap(trials -> trials.series().counted().stream()
                        .flatMap(trials::broken)
                        .filter(finding -> !describedByTime(finding))
                        .map(finding -> Map.entry(trials.series().scenario(), finding)))
                .min(Comparator.comparing(broken -> !broken.getValue().safety()))
                .map(broken -> new BrokenPromise(
                        broken.getKey(),
                        broken.getValue().id(),
                        Words.sentence(ExperimentResult.symptom(broken.getValue()))));
    }

    private static boolean describedByTime(Finding finding) {
        return finding.limit().isPresent()
                && (finding.overLimit() || RequirementTrials.never(finding))
                && !finding.intermittent();
    }
}
