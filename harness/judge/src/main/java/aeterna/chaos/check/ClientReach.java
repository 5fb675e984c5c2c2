package aeterna.chaos.check;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.RunEvent.ConnectionsSeen;
import aeterna.chaos.model.RunEvent.WorkloadsHit;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Whether a request could have noticed the fault: whether clients reach its targets, directly or through other workloads. */
public final class ClientReach {
    private static final int NAMED = 3;

    /** Every pod calls the cluster's DNS server, which does not relate them to each other. */
    private static final String SYSTEM = "kube-system/";

    private ClientReach() {}

    /**
     * Targets that the clients are not known to reach.
     *
     * @param provesNothing whether the fault certainly had no way to affect a promise
     * @param because for display
     */
    public record UnreachedTargets(boolean provesNothing, String because) {}

    /**
     * Empty if the clients reach the fault's targets, or if the history does not record them.
     *
     * @param findings those of an experiment that kept every promise
     */
    public static Optional<UnreachedTargets> unreached(
            History history, List<Promise> promises, List<Finding> findings) {
        var hits = history.all(WorkloadsHit.class).toList();
        var injection = history.injection();
        if (hits.isEmpty() || injection.isEmpty()) {
            return Optional.empty();
        }
        var planned = injection.get().planned();
        var seen = history.all(ConnectionsSeen.class).toList();
        var entered = union(seen, ConnectionsSeen::entered);
        var reached = closure(entered, calls(seen));
        var disturbed = disturbed(history);
        var targets = union(hits, WorkloadsHit::targets);
        // A change names no pods, and can affect requests without replacing any.
        var change = planned.undo().stream().anyMatch(Undo.RestoreObjects.class::isInstance);
        if (change) {
            targets.addAll(disturbed);
        }
        var onNodes = union(hits, WorkloadsHit::onNodes);
        var nodesReached = hits.stream().anyMatch(WorkloadsHit::entryNode) || !Collections.disjoint(onNodes, reached);

        var names = new ArrayList<String>();
        targets.stream()
                .filter(target -> !reached.contains(target))
                .map(target -> target.substring(target.indexOf('/') + 1))
                .sorted()
                .forEach(names::add);
        var service = names.size() == 1 ? "its Service" : "one of their Services";
        if (!nodesReached) {
            planned.hit().nodes().forEach(node -> names.add("a pod on " + node));
        }
        if (names.isEmpty()) {
            return idleReplicas(history, planned);
        }
        var what = Words.first(NAMED, names);
        if (seen.isEmpty() || !seen.get(0).observed()) {
            return Optional.of(new UnreachedTargets(
                    false,
                    "not verified that any request reaches " + what + ", because connections could not be observed"));
        }
        var related = closure(reached, relations(seen));
        if (nodesReached
                || !Collections.disjoint(related, targets)
                || !Collections.disjoint(related, onNodes)
                || change
                // A repeated fault names only its first target.
                || !Collections.disjoint(reached, disturbed)
                || hits.size() < history.all(StepEvent.StepBegan.class).count()
                || !promises.stream().allMatch(Promise::needsRequests)
                || findings.stream().anyMatch(ClientReach::hasOutage)) {
            return Optional.of(
                    new UnreachedTargets(false, "not tested by requests: no client was seen to reach " + what));
        }
        return Optional.of(new UnreachedTargets(
                true,
                "no request could have noticed the fault: no client reaches " + what
                        + ", directly or through other pods. "
                        + (planned.hit().nodes().isEmpty()
                                ? "Add a client for " + service
                                : "Aim the fault at a workload that clients use")
                        + ", or drop the experiment"));
    }

    /** A caller with one connection uses one replica, so a fault of another one does not test it. */
    private static Optional<UnreachedTargets> idleReplicas(History history, Injected planned) {
        var hit = planned.hit().pods();
        return history.first(Diagnostic.PodsUnused.class)
                .filter(unused -> !hit.isEmpty()
                        && unused.pods().containsAll(hit)
                        && planned.hit().nodes().isEmpty()
                        && history.first(RunEvent.ActedAgain.class).isEmpty()
                        && !history.scheduled())
                .map(any -> new UnreachedTargets(
                        false,
                        "the fault hit a replica without traffic: no client or caller was connected to "
                                + Words.first(
                                        NAMED,
                                        hit.stream()
                                                .map(pod -> pod.substring(pod.indexOf('/') + 1))
                                                .toList())));
    }

    /** The workloads with a pod that was not Ready after the injection, without Jobs. */
    private static Set<String> disturbed(History history) {
        var injected = history.injectedAt().orElseThrow();
        return history.all(Entry.PodSeen.class)
                .filter(pod ->
                        pod.at() > injected && !pod.ready() && !pod.owner().startsWith("Job/"))
                .map(pod -> PodOwners.workload(pod.pod(), pod.owner()))
                .collect(Collectors.toSet());
    }

    /** An outage within the limit suggests a dependency that connections do not show. */
    private static boolean hasOutage(Finding finding) {
        return finding.outages().stream().anyMatch(outage -> !outage.measured().isZero());
    }

    private static Map<String, Set<String>> calls(List<ConnectionsSeen> seen) {
        var calls = new HashMap<String, Set<String>>();
        seen.forEach(look -> look.calls().forEach((caller, called) -> link(calls, caller, called)));
        return calls;
    }

    /** The calls in both directions, and the groups. A queue's worker or a Sentinel serves clients that never connect to it. */
    private static Map<String, Set<String>> relations(List<ConnectionsSeen> seen) {
        var relations = new HashMap<String, Set<String>>();
        calls(seen).forEach((caller, called) -> {
            link(relations, caller, called);
            called.forEach(callee -> link(relations, callee, Set.of(caller)));
        });
        seen.forEach(look -> look.groups().forEach(group -> group.forEach(member -> link(relations, member, group))));
        relations.keySet().removeIf(workload -> workload.startsWith(SYSTEM));
        return relations;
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

    private static <T> Set<String> union(List<T> entries, Function<T, Set<String>> part) {
        return entries.stream()
                .flatMap(entry -> part.apply(entry).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
