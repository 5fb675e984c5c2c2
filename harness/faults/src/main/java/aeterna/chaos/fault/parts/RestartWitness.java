package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.state.PodStatus;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Detects restarts of the other pods in the targets' namespaces. */
public final class RestartWitness {
    private final List<PodStatus> bystanders;

    public RestartWitness(Collection<PodStatus> victims, Collection<PodStatus> all) {
        var namespaces = victims.stream().map(PodStatus::namespace).collect(Collectors.toSet());
        bystanders = all.stream()
                .filter(pod -> namespaces.contains(pod.namespace()))
                .filter(pod -> !pod.terminating() && !victims.contains(pod))
                .toList();
    }

    /** The pods that were deleted or restarted although they were not targeted. */
    public List<String> elsewhere(Collection<PodStatus> pods) {
        var now = pods.stream().collect(Collectors.toMap(PodStatus::uid, Function.identity()));
        return bystanders.stream()
                .filter(pod -> !now.containsKey(pod.uid())
                        || now.get(pod.uid()).terminating()
                        || now.get(pod.uid()).restarts() > pod.restarts())
                .map(PodStatus::id)
                .toList();
    }
}
