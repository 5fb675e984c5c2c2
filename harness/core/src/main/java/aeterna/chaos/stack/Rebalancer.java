package aeterna.chaos.stack;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Topology;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds uneven zone spreads. Kubernetes applies spread constraints only when it schedules a pod, so pods do not return to a recovered zone.
 */
record Rebalancer(Topology topology, Collection<PodStatus> pods) {
    /** A pod to move: one from a zone with at least two more of the workload's pods than another zone. */
    Optional<PodStatus> surplus(String workload) {
        var replicas =
                pods.stream().filter(pod -> pod.controller().equals(workload)).toList();
        var zones = topology.perZone(replicas, PodStatus::node).values().stream()
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        if (zones.isEmpty()) {
            return Optional.empty();
        }
        var fullest = zones.getLast();
        return fullest.size() < zones.get(0).size() + 2 ? Optional.empty() : Optional.of(fullest.get(0));
    }
}
