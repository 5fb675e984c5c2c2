package aeterna.chaos.explore;

import aeterna.chaos.fault.catalog.FaultDescriptor.Effect;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.PodGroup;
import java.util.Optional;

/**
 * One fault aimed at one role: the unit from which schedules are built.
 *
 * @param group the group whose pods it hits; empty for a fault of the whole cluster
 * @param pods how many pods of that group it takes down
 * @param nodes how many nodes or zones it takes down
 * @param radius an upper bound of what the blast radius limit counts for it
 */
public record Move(
        FaultSpec fault, Effect effect, Optional<PodGroup> group, int pods, int nodes, BlastRadiusLimit radius) {

    static Move of(FaultSpec fault, Effect effect, Optional<PodGroup> group, int pods, int nodes, Topology topology) {
        var zones = (int) fault.allTargets()
                .filter(target -> target.level() == TargetSpec.TargetLevel.ZONE)
                .count();
        var zoneSizes = topology.zones().stream()
                .mapToInt(zone -> topology.nodesIn(zone).size())
                .summaryStatistics();
        var wholeGroup = fault.form().whole() || fault.form().twoSided();
        var radius = new BlastRadiusLimit(
                wholeGroup ? group.map(PodGroup::size).orElse(0) : pods,
                zones > 0 ? zones * zoneSizes.getMax() : nodes,
                zones > 0 ? zones : nodes / zoneSizes.getMin());
        return new Move(fault, effect, group, pods, nodes, radius);
    }

    /** The role of the single pod that it aims at, such as {@code LEADER db}; empty if it has no such target. */
    Optional<String> role() {
        if (pods != 1 || fault.form().whole()) {
            return Optional.empty();
        }
        var target = fault.targets().get(0);
        return Optional.of(target.role().name() + " " + target.name());
    }

    /** How long it stays if it is given that time. A kill has no duration. */
    int lasting(int seconds) {
        return effect == Effect.KILLS ? 0 : seconds;
    }

    /** Whether it slows the network between zones, and takes nothing down. */
    boolean degrades() {
        return pods == 0 && nodes == 0;
    }
}
