package aeterna.chaos.report;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The part of a baseline that a report needs.
 *
 * @param note a sentence that names the baseline, or says why nothing is compared
 * @param experiments by experiment name, then by promise id
 */
public record BaselineTimes(String note, Map<String, Map<String, PromiseTimes>> experiments) {
    /** Nothing can be compared, for that reason. */
    public static BaselineTimes none(String reason) {
        return new BaselineTimes("Not compared: " + reason + ".", Map.of());
    }

    /** The experiments that have that promise. */
    Stream<String> promising(String id) {
        return experiments.keySet().stream()
                .filter(name -> experiments.get(name).containsKey(id));
    }

    /** The judged trials of one promise. */
    public record PromiseTimes(int missed, int trials, List<Long> measuredMs) {}
}
