package aeterna.chaos.verdict.trial;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry.PodSeen;
import aeterna.chaos.model.History;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.Pods;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the stack's Ready replicas ran when a fault began. A node fault moves them, so the same nodes can be empty the next time. */
public record PodsAtFault(Set<String> hitNodes, List<PlacedReplica> replicas) {
    /** One pod of a workload, which is named {@code namespace/name}. */
    public record PlacedReplica(String workload, String node) {}

    static PodsAtFault of(History attempt) {
        return attempt.injection()
                .map(fault -> new PodsAtFault(fault.planned().hit().nodes(), replicasAt(attempt, fault.at())))
                .orElse(new PodsAtFault(Set.of(), List.of()));
    }

    private static List<PlacedReplica> replicasAt(History attempt, long moment) {
        var pods = Pods.at(attempt, moment);
        attempt.all(Diagnostic.InNamespace.class).forEach(other -> {
            if (other.seen() instanceof PodSeen pod && pod.at() <= moment) {
                pods.apply(pod);
            }
        });
        return pods.byUid().values().stream()
                .filter(pod ->
                        pod.ready() && !pod.owner().isEmpty() && !pod.owner().startsWith("Job/"))
                .map(pod -> new PlacedReplica(PodOwners.workload(pod.pod(), pod.owner()), pod.node()))
                .toList();
    }

    /** A workload of which a later fault on the same nodes hit fewer pods. */
    Optional<String> sparedIn(PodsAtFault later) {
        return replicas.stream()
                .map(PlacedReplica::workload)
                .distinct()
                .filter(workload -> hitNodes.equals(later.hitNodes) && later.hit(workload) < hit(workload))
                .findFirst();
    }

    private long hit(String workload) {
        return replicas.stream()
                .filter(replica -> replica.workload().equals(workload) && hitNodes.contains(replica.node()))
                .count();
    }
}
