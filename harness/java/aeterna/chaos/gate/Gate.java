package aeterna.chaos.gate;

import aeterna.chaos.model.History;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The result of comparing a run with the baseline; each list holds one line apiece.
 *
 * @param worse verdicts, kept-rates and times that got worse
 * @param unproven what is required and lacks evidence: missing, VOID, or too few trials
 * @param notCompared what is not required and could not be compared
 * @param comparisons how many times were compared
 * @param untold how many more could not be compared
 * @param withinTolerance the times that are shown not to be slower by the tolerance
 * @param noisy how many of those needed a wider tolerance, because of the baseline's noise
 * @param detectable the smallest slowdown, such as 0.3, that the trials would have detected in each compared time in 80 % of runs
 */
public record Gate(
        List<String> worse,
        List<String> unproven,
        List<String> notCompared,
        int comparisons,
        int untold,
        List<String> withinTolerance,
        int noisy,
        OptionalDouble detectable) {
    public Gate {
        worse = List.copyOf(worse);
        unproven = List.copyOf(unproven);
        notCompared = List.copyOf(notCompared);
        withinTolerance = List.copyOf(withinTolerance);
    }

    /** One without details of the compared times. */
    public Gate(List<String> worse, List<String> unproven, List<String> notCompared, int comparisons, int untold) {
        this(worse, unproven, notCompared, comparisons, untold, List.of(), 0, OptionalDouble.empty());
    }

    /**
     * Compares a run with a baseline, with the default tolerance. Every experiment of the baseline is required.
     *
     * @throws aeterna.chaos.model.Problem when they are about different things
     */
    public static Gate of(Baseline baseline, List<History> histories) {
        return new GatePolicy(baseline).compare(histories, baseline.scenarios().keySet());
    }

    /** The same for a run that is known to lack that evidence, one line each. */
    public Gate lacking(List<String> evidence) {
        var all = Stream.concat(evidence.stream(), unproven.stream()).toList();
        return new Gate(worse, all, notCompared, comparisons, untold, withinTolerance, noisy, detectable);
    }

    /** True when nothing got worse and nothing required is unproven. */
    public boolean passed() {
        return exitCode() == 0;
    }

    /** 1 when something got worse, otherwise 3 when something is unproven, otherwise 0. */
    public int exitCode() {
        if (!worse.isEmpty()) {
            return 1;
        }
        return unproven.isEmpty() ? 0 : 3;
    }

    /** The result in one line. */
    @Override
    public String toString() {
        return outcome() + "; recovery times compared: " + comparisons
                + (noisy == 0 ? "" : ", with a tolerance widened for noise: " + noisy)
                + (untold == 0 ? "" : ", not compared: " + untold)
                + "; smallest detectable slowdown: "
                + (detectable.isPresent() ? percent(detectable.getAsDouble()) : "none");
    }

    private String outcome() {
        if (!worse.isEmpty()) {
            return "FAILED: " + worse.size() + (worse.size() == 1 ? " regression" : " regressions");
        }
        if (!unproven.isEmpty()) {
            return "UNPROVEN: " + unproven.size() + " without enough evidence";
        }
        return untold == 0 && notCompared.isEmpty() ? "passed" : "passed, but some results were not compared";
    }

    static String percent(double share) {
        return Math.round(100 * share) + " %";
    }
}
