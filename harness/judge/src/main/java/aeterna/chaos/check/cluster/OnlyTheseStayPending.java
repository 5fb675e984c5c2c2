package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Judges which pods are Pending when the fault ends: exactly those with a local volume on an affected node.
 *
 * @param bound the workloads that are bound to their nodes
 * @param free the workloads that can be rescheduled. Workloads in neither list are ignored
 */
public record OnlyTheseStayPending(List<String> bound, List<String> free) implements WatchPromise {
    /** How long the pods get to settle before the fault is removed anyway. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    public OnlyTheseStayPending {
        bound = List.copyOf(bound);
        free = List.copyOf(free);
    }

    @Override
    public String id() {
        return "pendingPods";
    }

    @Override
    public Finding judge(History history) {
        var act = history.first(Entry.Injecting.class);
        var healed = history.healedAt();
        if (act.isEmpty() || act.get().planned().hit().nodes().isEmpty() || healed.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no node was hit, or the fault was never removed");
        }
        var expected = expected(history, act.get());
        var waiting = waiting(history, healed.getAsLong());
        return Finding.of(
                this,
                waiting.equals(expected) ? Verdict.HELD : Verdict.BROKEN,
                "not Ready when the fault was removed: " + describe(waiting)
                        + (waiting.equals(expected) ? "" : "; bound to the affected nodes: " + describe(expected)));
    }

    @Override
    public Duration hold(History soFar) {
        var settled = soFar.first(Entry.Injecting.class)
                .filter(act -> expected(soFar, act).equals(waiting(soFar, Long.MAX_VALUE)));
        return settled.isPresent() ? Duration.ZERO : SETTLING;
    }

    private TreeSet<String> expected(History history, Entry.Injecting act) {
        var nodes = act.planned().hit().nodes();
        return Pods.at(history, act.at())
                .names(pod -> nodes.contains(pod.node()) && bound.contains(Pods.workload(pod)));
    }

    private TreeSet<String> waiting(History history, long moment) {
        return Pods.at(history, moment)
                .names(pod ->
                        !pod.ready() && (bound.contains(Pods.workload(pod)) || free.contains(Pods.workload(pod))));
    }

    private static String describe(TreeSet<String> names) {
        return names.isEmpty() ? "no pod" : String.join(", ", names);
    }

    @Override
    public String toString() {
        return "exactly the pods that are bound to their nodes wait";
    }

    @Override
    public String label() {
        return "only node-bound pods stay Pending";
    }
}
