package aeterna.chaos.check;

import aeterna.chaos.attribution.CallGraph;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.RunEvent.ConnectionsSeen;
import aeterna.chaos.model.RunEvent.WorkloadsHit;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a request could have noticed the fault: whether clients reach its targets, directly or through other workloads. */
public final class ClientReach {
    private static final int NAMED = 3;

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
        var graph = new CallGraph(seen);
        var reached = graph.reached();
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
            return change
                            || Stream.concat(targets.stream(), onNodes.stream().filter(reached::contains))
                                    .anyMatch(graph::hasPeers)
                            || hits.stream().anyMatch(WorkloadsHit::entryNode)
                    ? Optional.empty()
                    : idleReplicas(
                            history,
                            planned,
                            promises,
                            findings,
                            onNodes.stream().filter(reached::contains).collect(Collectors.toSet()));
        }
        var what = Words.first(NAMED, names);
        if (seen.isEmpty() || !seen.get(0).observed()) {
            return Optional.of(new UnreachedTargets(
                    false,
                    "not verified that any request reaches " + what + ", because connections could not be observed"));
        }
        // A standby or a worker takes part only in writes.
        var related = graph.related(writes(history));
        if (nodesReached
                || !Collections.disjoint(related, targets)
                || !Collections.disjoint(related, onNodes)
                || change
                // A repeated fault names only its first target.
                || !Collections.disjoint(reached, disturbed)
                || hits.size() < history.all(StepEvent.StepBegan.class).count()
                || wasNoticed(promises, findings)) {
            return Optional.of(
                    new UnreachedTargets(false, "tested only indirectly: no client was seen to reach " + what));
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

    /** Whether something other than the requests' usual way shows that the fault mattered. */
    private static boolean wasNoticed(List<Promise> promises, List<Finding> findings) {
        return !promises.stream().allMatch(Promise::needsRequests)
                || findings.stream().anyMatch(ClientReach::hasOutage);
    }

    /**
     * A caller with one connection uses one replica, so a fault of another one does not test it. A standby is no such replica, because
     * the one that serves may wait for it.
     *
     * @param onNodes the reached workloads that have a pod on the fault's nodes
     */
    private static Optional<UnreachedTargets> idleReplicas(
            History history, Injected planned, List<Promise> promises, List<Finding> findings, Set<String> onNodes) {
        var injected = history.injectedAt().orElseThrow();
        var before = history.all(Entry.PodSeen.class)
                .filter(pod -> pod.at() <= injected)
                .collect(Collectors.toMap(Entry.PodSeen::pod, pod -> pod, (earlier, later) -> later));
        var hit = new TreeSet<>(planned.hit().pods());
        var unknown = new HashSet<>(onNodes);
        for (var pod : before.values()) {
            var workload = PodOwners.workload(pod.pod(), pod.owner());
            if (pod.ready() && planned.hit().nodes().contains(pod.node()) && onNodes.contains(workload)) {
                hit.add(pod.pod());
                unknown.remove(workload);
            }
        }
        var idle = history.first(Diagnostic.PodsUnused.class)
                .filter(unused -> unused.pods().containsAll(hit));
        if (idle.isEmpty()
                || hit.isEmpty()
                || !unknown.isEmpty()
                || history.first(RunEvent.ActedAgain.class).isPresent()
                || history.scheduled()
                || wasNoticed(promises, findings)) {
            return Optional.empty();
        }
        var names = hit.stream().map(pod -> pod.substring(pod.indexOf('/') + 1)).toList();
        return Optional.of(new UnreachedTargets(
                true,
                "the fault hit a replica without traffic: no client or caller was connected to "
                        + Words.first(NAMED, names)
                        + ". Name the workload as the target, so that the fault aims at a replica in use"));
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

    private static boolean writes(History history) {
        return history.all(Op.class).anyMatch(op -> op.kind() == Op.Kind.WRITE)
                || history.first(KeyOp.class).isPresent();
    }

    private static <T> Set<String> union(List<T> entries, Function<T, Set<String>> part) {
        return entries.stream()
                .flatMap(entry -> part.apply(entry).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
