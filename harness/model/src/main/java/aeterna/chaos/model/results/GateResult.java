package aeterna.chaos.model.results;

import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of the release gate. Each list of strings has one line per item.
 *
 * @param baseline the runs of the baseline that was used; empty if only the promises were checked
 * @param worse the unexpected verdicts and the regressions
 * @param unproven the evidence that is required and missing
 * @param notCompared what was not compared with a baseline, and why
 * @param times every measured time
 * @param reference the version that was measured in place of a baseline
 * @param notTested the steps between the two versions that the run left out, and why
 * @param figures what both versions showed besides their promised times
 */
public record GateResult(
        List<String> baseline,
        List<String> worse,
        List<String> unproven,
        List<String> notCompared,
        List<GatedTime> times,
        Optional<String> reference,
        List<String> notTested,
        List<SideBySide> figures) {
    public GateResult {
        baseline = List.copyOf(baseline);
        worse = List.copyOf(worse);
        unproven = List.copyOf(unproven);
        notCompared = List.copyOf(notCompared);
        times = List.copyOf(times);
        notTested = List.copyOf(notTested);
        figures = List.copyOf(figures);
    }

    /**
     * One promised time of one experiment.
     *
     * @param promise the promise's id
     * @param baselineMs the baseline's mean; empty if the time was not compared
     * @param unseenMs the largest slowdown that the trials leave possible; empty if they cannot bound it, or if they found one
     */
    public record GatedTime(
            String experiment,
            String promise,
            long limitMs,
            long meanMs,
            int trials,
            Optional<Long> baselineMs,
            Optional<Long> unseenMs) {
        /** The line without the experiment's name. {@code other} is what it was compared with. */
        public String text(String other) {
            return promise + " " + words(meanMs) + " of " + words(limitMs)
                    + (trials == 1 ? "" : " (mean of " + trials + ")")
                    + baselineMs.map(was -> ", " + other + " " + words(was)).orElse(", not compared")
                    + unseenMs.map(most -> "; could miss +" + words(most)).orElse("");
        }

        private static String words(long millis) {
            return Words.of(Duration.ofMillis(millis < 1_000 ? millis : Math.round(millis / 100.0) * 100));
        }
    }

    /** The result of a run that has measured nothing. */
    public static GateResult unmeasured(String reference) {
        return new GateResult(
                List.of(), List.of(), List.of(), List.of(), List.of(), Optional.of(reference), List.of(), List.of());
    }

    /** What the times were compared with. */
    public String other() {
        return reference.isPresent() ? "reference" : "baseline";
    }

    /** A copy with more failures and more missing evidence. */
    public GateResult and(List<String> failures, List<String> lacking) {
        return new GateResult(
                baseline,
                Stream.concat(worse.stream(), failures.stream()).distinct().toList(),
                Stream.concat(lacking.stream(), unproven.stream()).distinct().toList(),
                notCompared,
                times,
                reference,
                notTested,
                figures);
    }

    /** A copy with more steps that were not tested. */
    public GateResult without(List<String> steps) {
        return new GateResult(
                baseline,
                worse,
                unproven,
                notCompared,
                times,
                reference,
                Stream.concat(notTested.stream(), steps.stream()).toList(),
                figures);
    }

    public boolean failed() {
        return !worse.isEmpty();
    }

    /** 1 if something failed, otherwise 3 if evidence is missing, otherwise 0. */
    public int exitCode() {
        if (failed()) {
            return 1;
        }
        return unproven.isEmpty() ? 0 : 3;
    }

    /** The result in one line. */
    @Override
    public String toString() {
        var outcome = switch (exitCode()) {
            case 0 -> "passed";
            case 1 -> "FAILED";
            default -> "UNPROVEN";
        };
        var compared =
                times.stream().filter(time -> time.baselineMs().isPresent()).count();
        return outcome
                + (compared == 0
                        ? (reference.isPresent()
                                ? " against the reference " + reference.get()
                                : "; times were not compared, so a slowdown within the limits would go unseen")
                        : "; " + compared + " of " + times.size() + " times compared with the " + other()
                                + reference.map(name -> " " + name).orElse(""));
    }
}
