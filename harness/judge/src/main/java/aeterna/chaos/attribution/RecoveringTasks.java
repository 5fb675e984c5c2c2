package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks whose wait for a CPU can delay a recovery: the pods of the workloads that were hit, and the daemons of their nodes. A wait for
 * the host also counts for the control plane and for each workload behind a Service, because a request may pass through any of them.
 */
final class RecoveringTasks {
    /** Every topology gives it this name. */
    private static final String CONTROL_PLANE = "node-0";

    private final Set<String> podUids = new HashSet<>();
    /** When each node first had one of these pods. */
    private final Map<String, Long> hostingSince = new HashMap<>();

    RecoveringTasks(History history, Entry.Injecting act, boolean waitsForHost) {
        var hit = act.planned().hit();
        var atTheAct = new HashMap<String, Entry.PodSeen>();
        history.all(Entry.PodSeen.class)
                .filter(pod -> pod.at() <= act.at())
                .forEach(pod -> atTheAct.put(pod.uid(), pod));
        var workloads = atTheAct.values().stream()
                .filter(pod -> hit.pods().contains(pod.pod()) || (hit.nodes().contains(pod.node()) && !pod.gone()))
                .map(RecoveringTasks::workload)
                .collect(Collectors.toCollection(HashSet::new));
        if (waitsForHost) {
            serving(history).map(RecoveringTasks::workload).forEach(workloads::add);
            hostingSince.put(CONTROL_PLANE, act.at());
        }
        Stream.concat(
                        atTheAct.values().stream().filter(pod -> !pod.gone()),
                        history.all(Entry.PodSeen.class).filter(pod -> pod.at() > act.at()))
                .filter(pod -> !pod.node().isEmpty() && workloads.contains(workload(pod)))
                .forEach(pod -> {
                    podUids.add(pod.uid());
                    hostingSince.merge(pod.node(), pod.at(), Math::min);
                });
    }

    private static Stream<Entry.PodSeen> serving(History history) {
        var endpoints = history.all(Entry.RouteSeen.class)
                .flatMap(route -> route.ready().stream())
                .collect(Collectors.toSet());
        return history.all(Entry.PodSeen.class).filter(pod -> endpoints.contains(Marks.name(pod.pod())));
    }

    /** The ReplicaSets of one Deployment differ only in the hash at the end of their names. */
    private static String workload(Entry.PodSeen pod) {
        if (pod.owner().isEmpty()) {
            return pod.pod();
        }
        var namespace = pod.pod().substring(0, pod.pod().indexOf('/') + 1);
        return namespace + pod.owner().replaceFirst("^(ReplicaSet/.+)-[^-]+$", "$1");
    }

    /** The longest wait among them. They wait at the same time, so a sum would not be wall-clock time. */
    Duration longestWait(RunEvent.CpuWaited waited) {
        var pods = waited.pods().entrySet().stream().filter(pod -> podUids.contains(pod.getKey()));
        var daemons = waited.daemons().entrySet().stream()
                .filter(node -> hostingSince.getOrDefault(node.getKey(), Long.MAX_VALUE) <= waited.at());
        return Stream.concat(pods, daemons)
                .map(Map.Entry::getValue)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
