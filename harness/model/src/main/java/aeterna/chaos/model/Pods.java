package aeterna.chaos.model;

import aeterna.chaos.model.Entry.PodSeen;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pods that exist at one time, according to the watch events until then. */
public record Pods(Map<String, PodSeen> byUid) {
    /** The pods at that moment, events of that very moment included. */
    public static Pods at(History history, long moment) {
        var pods = new Pods(new LinkedHashMap<>());
        history.all(PodSeen.class).filter(pod -> pod.at() <= moment).forEach(pods::apply);
        return pods;
    }

    /** The watch events after one moment, up to and including another. */
    public static List<PodSeen> changes(History history, long after, long until) {
        return history.all(PodSeen.class)
                .filter(pod -> pod.at() > after && pod.at() <= until)
                .toList();
    }

    /** The UIDs of the pods that had ended for good by that moment. They still exist, but their controllers replace them. */
    public static Set<String> endedBy(History history, long moment) {
        return history.all(Diagnostic.PodStateSeen.class)
                .filter(pod -> pod.at() <= moment && pod.state().step() == PodState.PodStep.ENDED)
                .map(Diagnostic.PodStateSeen::uid)
                .collect(Collectors.toSet());
    }

    public void apply(PodSeen pod) {
        if (pod.gone()) {
            byUid.remove(pod.uid());
        } else {
            byUid.put(pod.uid(), pod);
        }
    }

    /** The Ready pods of a Deployment or StatefulSet. */
    public List<PodSeen> ready(String workload) {
        return byUid.values().stream()
                .filter(pod -> workload(pod).equals(workload) && pod.ready())
                .toList();
    }

    /** The names of the selected pods, in order. */
    public TreeSet<String> names(Predicate<PodSeen> selected) {
        return byUid.values().stream()
                .filter(selected)
                .map(PodSeen::pod)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The name of the Deployment or StatefulSet that a pod belongs to; a Deployment owns its pods through a
     * ReplicaSet, named after it and a hash.
     */
    public static String workload(PodSeen pod) {
        return PodOwners.controller(pod.owner());
    }
}
