package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** Tracks which pod stands in the place of each target, so that a network fault can follow a replacement. Thread-safe. */
public final class PodSuccessors {
    private final Cluster cluster;
    /** By the id of the original target. */
    private final Map<String, PodStatus> current = new ConcurrentSkipListMap<>();
    /** The ids of the pods that already have a place, whether they are targets or not. */
    private final Set<String> placed = ConcurrentHashMap.newKeySet();

    public PodSuccessors(Cluster cluster, List<PodStatus> targets) {
        this.cluster = cluster;
        targets.forEach(pod -> current.put(pod.id(), pod));
        cluster.pods().forEach(pod -> placed.add(pod.id()));
    }

    /** The pod itself, unless it is a target that was followed. */
    public PodStatus current(PodStatus original) {
        return current.getOrDefault(original.id(), original);
    }

    public List<PodStatus> current(List<PodStatus> originals) {
        return originals.stream().map(this::current).toList();
    }

    /** Moves on from each deleted target to an eligible replacement that has an address. Returns these replacements. */
    public List<PodStatus> advance(Predicate<PodStatus> eligible) {
        var alive = cluster.pods().stream().filter(pod -> !pod.terminating()).toList();
        var found = new ArrayList<PodStatus>();
        current.forEach((id, old) -> {
            if (alive.stream().noneMatch(pod -> pod.uid().equals(old.uid()))) {
                alive.stream()
                        .filter(pod -> !pod.address().isEmpty() && replaces(pod, old))
                        .filter(eligible)
                        .findFirst()
                        .ifPresent(pod -> {
                            current.put(id, pod);
                            placed.add(pod.id());
                            found.add(pod);
                        });
            }
        });
        return found;
    }

    private boolean replaces(PodStatus pod, PodStatus old) {
        return pod.id().equals(old.id())
                || (!placed.contains(pod.id())
                        && !old.owner().isEmpty()
                        && !old.controllerKind().equals("StatefulSet")
                        && pod.namespace().equals(old.namespace())
                        && pod.controllerKind().equals(old.controllerKind())
                        && pod.controller().equals(old.controller())
                        && (old.isReschedulable() || pod.node().equals(old.node())));
    }
}
