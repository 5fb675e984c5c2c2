package aeterna.chaos.stackfile;

import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The {@code plannedEvents} of a stack file: default faults that have promises of their own.
 *
 * @param faults their names, with or without a target
 * @param times the file's basic promises, with their own in their place
 * @param objectives the same for the other promises
 */
public record PlannedEvents(List<Yaml> faults, StackFile.PromisedTimes times, ServiceObjectives objectives) {

    static final Set<String> KEYS = Set.of("faults", "promises");

    /** The promises about data decide which clients write, which is the same in all experiments. */
    static final Set<String> PROMISES =
            Set.of("recoveryTime", "redundancyTime", "totalDowntime", "errorRate", "latency");

    public PlannedEvents {
        faults = List.copyOf(faults);
    }

    static PlannedEvents read(Yaml value, PromisesSection inherited, boolean hasLeaders) {
        var section = Section.of(value, KEYS);
        var listed = section.get("faults");
        var faults = listed.isList() ? listed.list() : List.of(listed);
        if (faults.isEmpty()) {
            throw listed.problem("'faults' is empty", "Name a default fault, or remove 'plannedEvents'.");
        }
        return promising(faults, section, inherited, hasLeaders);
    }

    /** Reads the key {@code upgrade}, which has only promises. */
    static PlannedEvents readUpgrade(Yaml value, PromisesSection inherited, boolean hasLeaders) {
        return promising(List.of(), Section.of(value, Set.of("promises")), inherited, hasLeaders);
    }

    private static PlannedEvents promising(
            List<Yaml> faults, Section section, PromisesSection inherited, boolean hasLeaders) {
        var promises =
                inherited.overriddenBy(Section.of(section.get("promises"), PROMISES), Section.empty(section.mapping()));
        return new PlannedEvents(faults, promises.times(), promises.objectives(hasLeaders));
    }

    /** Whether it lists one of a fault's names. */
    public boolean includes(Collection<String> names) {
        return faults.stream().map(Yaml::text).anyMatch(names::contains);
    }
}
