package aeterna.chaos.attribution;

import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent.ConnectionsSeen;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which workloads connect to which, each as {@code namespace/name}. */
public record CallGraph(List<ConnectionsSeen> seen) {
    /** Every pod calls the cluster's DNS server, which does not relate them to each other. */
    private static final String SYSTEM = "kube-system/";

    public static CallGraph of(History history) {
        return new CallGraph(history.all(ConnectionsSeen.class).toList());
    }

    /** The workloads that the clients connect to, directly or through others. */
    public Set<String> reached() {
        return closure(seen.stream().flatMap(look -> look.entered().stream()).collect(Collectors.toSet()), calls());
    }

    /** Whether a workload connects to another one, apart from Kubernetes' own. */
    public boolean callsOthers(String workload) {
        return calls().getOrDefault(workload, Set.of()).stream()
                .anyMatch(called -> !called.equals(workload) && !called.startsWith(SYSTEM));
    }

    /** Whether the pods of a workload connect to each other, as a primary and its standbys do. */
    public boolean hasPeers(String workload) {
        return calls().getOrDefault(workload, Set.of()).contains(workload);
    }

    /**
     * The reached workloads, and those that share a Service or an operator with them.
     *
     * @param withCallers whether to add those that connect to them, such as a standby or a queue's worker
     */
    public Set<String> related(boolean withCallers) {
        var relations = calls();
        if (withCallers) {
            calls().forEach((caller, called) -> called.forEach(callee -> link(relations, callee, Set.of(caller))));
        }
        seen.forEach(look -> look.groups().forEach(group -> group.forEach(member -> link(relations, member, group))));
        relations.keySet().removeIf(workload -> workload.startsWith(SYSTEM));
        return closure(reached(), relations);
    }

    private Map<String, Set<String>> calls() {
        var calls = new HashMap<String, Set<String>>();
        seen.forEach(look -> look.calls().forEach((caller, called) -> link(calls, caller, called)));
        return calls;
    }

    private static void link(Map<String, Set<String>> links, String from, Collection<String> to) {
        links.computeIfAbsent(from, any -> new HashSet<>()).addAll(to);
    }

    private static Set<String> closure(Set<String> start, Map<String, Set<String>> links) {
        var found = new HashSet<>(start);
        var open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            for (var next : links.getOrDefault(open.remove(), Set.of())) {
                if (found.add(next)) {
                    open.add(next);
                }
            }
        }
        return found;
    }
}
