package aeterna.chaos.session.testbed;

import static java.util.Collections.frequency;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.PodsAtFault;
import aeterna.chaos.verdict.trial.PodsAtFault.PlacedReplica;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Moves pods back to the nodes from which a fault moved them. It taints the other nodes instead of cordoning them, because a database
 * operator moves its primary off a cordoned node.
 */
record PodReturn(Testbed testbed, Journal journal, Timekeeper time, PodsAtFault earlier) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    void carryOut(Consumer<String> tell) throws InterruptedException {
        for (var node : earlier.hitNodes()) {
            var workloads = displaced(node, pods()).stream()
                    .map(PodStatus::controller)
                    .distinct()
                    .toList();
            if (!workloads.isEmpty()) {
                tell.accept("moving pods back to " + node + " for the next attempt: " + String.join(", ", workloads));
                if (!returnTo(node)) {
                    tell.accept("not all pods returned to " + node);
                }
            }
        }
    }

    private boolean returnTo(String node) throws InterruptedException {
        var others = new TreeSet<String>();
        testbed.cluster().nodes().forEach(other -> others.add(other.name()));
        others.remove(node);
        var announced = journal.announce(testbed.name(), "move pods to " + node, List.of(new Undo.Untaint(others)));
        try {
            others.forEach(other -> testbed.cluster().taint(other, true));
            var awaited = new HashMap<PlacedReplica, Integer>();
            return time.until(TIMEOUT, INTERVAL, () -> evictNext(node, awaited));
        } finally {
            journal.heal(announced, Healer.through(testbed));
        }
    }

    /**
     * Moves one pod of each workload at a time. Returns whether all are back.
     *
     * @param awaited for each workload with an evicted pod, the number of Ready pods that the node has once the replacement is there
     */
    private boolean evictNext(String node, Map<PlacedReplica, Integer> awaited) {
        var pods = pods();
        var ready = placed(pods.stream().filter(PodStatus::ready).toList());
        awaited.entrySet().removeIf(move -> frequency(ready, move.getKey()) >= move.getValue());
        var displaced = displaced(node, pods);
        for (var pod : displaced) {
            var target = new PlacedReplica(pod.workload(), node);
            if (!awaited.containsKey(target)
                    && testbed.cluster()
                            .evict(pod.namespace(), pod.name(), pod.uid())
                            .accepted()) {
                awaited.put(target, frequency(placed(pods), target) + 1);
            }
        }
        return displaced.isEmpty() && awaited.isEmpty();
    }

    /** The pods whose workload has fewer replicas on that node than it had, and more on their own node. */
    private List<PodStatus> displaced(String node, List<PodStatus> pods) {
        var now = placed(pods);
        return pods.stream()
                .filter(pod -> gain(new PlacedReplica(pod.workload(), node), now) < 0 && gain(placed(pod), now) > 0)
                .toList();
    }

    private int gain(PlacedReplica replica, List<PlacedReplica> now) {
        return frequency(now, replica) - frequency(earlier.replicas(), replica);
    }

    private List<PodStatus> pods() {
        return testbed.cluster().pods().stream()
                .filter(pod -> pod.isReschedulable()
                        && !pod.terminating()
                        && !pod.node().isEmpty())
                .toList();
    }

    private static List<PlacedReplica> placed(List<PodStatus> pods) {
        return pods.stream().map(PodReturn::placed).toList();
    }

    private static PlacedReplica placed(PodStatus pod) {
        return new PlacedReplica(pod.workload(), pod.node());
    }
}
