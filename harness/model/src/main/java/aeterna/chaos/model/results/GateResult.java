package aeterna.chaos.model.results;

import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
 */
public record GateResult(
        List<String> baseline,
        List<String> worse,
        List<String> unproven,
        List<String> notCompared,
        List<GatedTime> times,
        Optional<String> reference) {
    public GateResult {
        baseline = List.copyOf(baseline);
        worse = List.copyOf(worse);
        unproven = List.copyOf(unproven);
        notCompared = List.copyOf(notCompared);
        times = List.copyOf(times);
        // Earlier releases did not store it.
        reference = Objects.requireNonNullElse(reference, Optional.empty());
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
                reference);
    }

    /** 1 if something failed, otherwise 3 if evidence is missing, otherwise 0. */
    public int exitCode() {
        if (!worse.isEmpty()) {
            return 1;
        }
        return unproven.isEmpty() ? 0 : 3;
    }

    /** The result in one line. */
    @Override
    public String toString() {
        var outcome =
                switch (exitCode()) {
                    case 0 -> "passed";
                    case 1 -> "FAILED";
                    default -> "UNPROVEN";
                };
        var compared =
                times.stream().filter(time -> time.baselineMs().isPresent()).count();
        return outcome
                + (compared == 0
                        ? "; times were not compared, so a slowdown within the limits would go unseen"
                        : "; " + compared + " of " + times.size() + " times compared with the " + other()
                                + reference.map(name -> " " + name).orElse(""));
    }
}
