package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workloads of one quorum, and how their pods can share a zone.
 *
 * @param members the largest first
 */
record VoterGroup(List<PodController> members) {
    /** Workloads are compared in pairs. More than this are several quorums with one default name, and are examined one by one. */
    private static final int MOST_WORKLOADS = 9;

    static List<VoterGroup> all(Manifests manifests) {
        var groups = new LinkedHashMap<Object, List<PodController>>();
        for (var pods : manifests.podControllers()) {
            if (pods.quorum().isPresent() && pods.replicas() > 0) {
                var key = pods.quorumGroup().map(Object.class::cast).orElse(pods.object());
                groups.computeIfAbsent(key, any -> new ArrayList<>()).add(pods);
            }
        }
        return groups.values().stream()
                .flatMap(group -> group.size() > MOST_WORKLOADS ? group.stream().map(List::of) : Stream.of(group))
                .map(group -> new VoterGroup(group.stream()
                        .sorted(Comparator.comparing(PodController::replicas)
                                .reversed()
                                .thenComparing(PodController::name))
                        .toList()))
                .toList();
    }

    PodController largest() {
        return members.get(0);
    }

    String system() {
        return largest().quorum().orElseThrow().name();
    }

    String names() {
        return members.stream().map(PodController::name).collect(Collectors.joining(" and "));
    }

    /** Why the number of voters may differ. */
    Optional<String> doubt() {
        return members.stream().flatMap(pods -> pods.replicasDoubt().stream()).findFirst();
    }

    /** A workload, and others that can have pods in the same zone at the same time. */
    VoterGroup sharingAZoneWith(PodController pods) {
        var together = new ArrayList<>(List.of(pods));
        for (var other : members) {
            if (!other.object().equals(pods.object()) && together.stream().allMatch(one -> canShareAZone(one, other))) {
                together.add(other);
            }
        }
        return new VoterGroup(together);
    }

    /** How many voters can be in a zone that has a pod of this workload. */
    int mostInOneZone(PodController pods, Topology topology) {
        var most = sharingAZoneWith(pods).members.stream()
                .mapToInt(one -> one.maxPodsPerZone(topology))
                .sum();
        if (members.size() == 1) {
            return most;
        }
        var nodes = topology.zones().stream()
                .mapToInt(zone -> topology.nodesIn(zone).size())
                .max()
                .orElse(most);
        if (areSpreadTogether(Zone.LABEL)) {
            most = Math.min(most, evenShare(topology.zones().size()));
        }
        if (areSpreadTogether(PodController.HOSTNAME)) {
            most = Math.min(most, nodes * evenShare(topology.workers().size()));
        }
        return everyPair((one, other) -> one.avoids(other, PodController.REQUIRED, PodController.HOSTNAME))
                ? Math.min(most, nodes)
                : most;
    }

    private int evenShare(int domains) {
        return (largest().voters() - 1) / Math.max(1, domains) + 1;
    }

    /** Whether the scheduler at least tries to put all the pods into different zones. */
    boolean preferDifferentZones() {
        return everyPair((one, other) -> one.object().equals(other.object())
                ? Placement.keepsApart(one, Zone.LABEL)
                : one.avoids(other, PodController.PREFERRED, Zone.LABEL)
                        || Placement.constraints(one, Zone.LABEL).anyMatch(other::isSelectedBy));
    }

    /** Whether any two pods have the relation, in either direction. */
    private boolean everyPair(BiPredicate<PodController, PodController> relation) {
        return members.stream()
                .allMatch(one -> members.stream()
                        .filter(other -> one.replicas() > 1 || !one.object().equals(other.object()))
                        .allMatch(other -> relation.test(one, other) || relation.test(other, one)));
    }

    /** Unlike an anti-affinity, a constraint binds only the pods that have it. */
    private boolean areSpreadTogether(String topologyKey) {
        return members.stream()
                .allMatch(pods -> Placement.constraints(pods, topologyKey)
                        .anyMatch(constraint -> Placement.isHard(constraint)
                                && constraint.is("1", "maxSkew")
                                && members.stream().allMatch(other -> other.isSelectedBy(constraint))));
    }

    private static boolean canShareAZone(PodController one, PodController other) {
        var here = requiredZones(one);
        var there = requiredZones(other);
        return (here.isEmpty() || there.isEmpty() || !Collections.disjoint(here, there))
                && !one.avoids(other, PodController.REQUIRED, Zone.LABEL)
                && !other.avoids(one, PodController.REQUIRED, Zone.LABEL);
    }

    /** Empty if the pods are not limited to named zones. */
    private static List<String> requiredZones(PodController pods) {
        var alternatives =
                pods.pod().listAt("affinity", "nodeAffinity", PodController.REQUIRED, "nodeSelectorTerms").stream()
                        .map(term -> term.listAt("matchExpressions").stream()
                                .filter(expression ->
                                        expression.is(Zone.LABEL, "key") && expression.is("In", "operator"))
                                .flatMap(expression -> expression.textListAt("values").stream())
                                .toList())
                        .toList();
        return pods.pod()
                .textAt("nodeSelector", Zone.LABEL)
                .map(List::of)
                .orElseGet(() -> alternatives.stream().anyMatch(List::isEmpty)
                        ? List.of()
                        : alternatives.stream().flatMap(List::stream).toList());
    }
}
