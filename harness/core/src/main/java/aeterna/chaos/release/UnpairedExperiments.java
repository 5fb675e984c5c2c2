package aeterna.chaos.release;

import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.StackPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The selected experiments that the two versions do not have in common.
 *
 * @param ofRelease those that the release adds or changes. They run on the release alone
 * @param removed those that only the reference has
 */
public record UnpairedExperiments(Set<String> ofRelease, Set<String> removed) {
    public static UnpairedExperiments of(
            FaultSelection selection, Topology topology, StackPlan release, StackPlan reference) {
        var now = experiments(release.faults(), selection, topology);
        var before = experiments(
                reference.faults(),
                selection.knownAmong(reference.faults().planned(topology).orElse(List.of())),
                topology);
        var removed = new TreeSet<>(before.keySet());
        removed.removeAll(now.keySet());
        now.entrySet().removeAll(before.entrySet());
        return new UnpairedExperiments(now.keySet(), removed);
    }

    private static Map<String, String> experiments(StackFaults faults, FaultSelection selection, Topology topology) {
        var byName = new TreeMap<String, String>();
        selection
                .planned(faults, topology)
                .forEach(fault -> byName.put(faults.experimentName(fault), fault.spec() + ", " + faults.hold(fault)));
        return byName;
    }
}
