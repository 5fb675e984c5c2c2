package aeterna.chaos.report;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * One row of a report's first table.
 *
 * @param experiments classes, methods or cases; empty for every experiment
 * @param promises accepts the ids of the promises that decide the result
 * @param times accepts the ids of the promises whose times are shown even if they are kept
 */
public record StackRequirement(
        String id, String title, List<String> experiments, Predicate<String> promises, Predicate<String> times) {
    public StackRequirement {
        experiments = List.copyOf(experiments);
    }

    /** The row of one promise, for a stack that declares no requirements. */
    static StackRequirement ofPromise(String id) {
        return new StackRequirement(id, id, List.of(), id::equals, id::equals);
    }

    boolean includes(String experiment) {
        return experiments.isEmpty() || experiments.stream().anyMatch(name -> names(name, experiment));
    }

    /** Its names that match none of those experiments. */
    public List<String> unknown(Collection<String> known) {
        return experiments.stream()
                .filter(name -> known.stream().noneMatch(experiment -> names(name, experiment)))
                .toList();
    }

    private static boolean names(String name, String experiment) {
        return experiment.equals(name) || experiment.startsWith(name + ".") || experiment.startsWith(name + "[");
    }
}
