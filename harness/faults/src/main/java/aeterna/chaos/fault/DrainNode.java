package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.Evictions;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Cordons a node, or every node of a zone, and evicts its pods one node at a time. Evictions respect PodDisruptionBudgets. As with {@code
 * kubectl drain --ignore-daemonsets --delete-emptydir-data}, DaemonSet pods stay and emptyDir data is lost. Rollback uncordons the nodes.
 */
@API(status = STABLE)
public final class DrainNode extends TargetedFault implements HeldFault {
    /** Replacement pods start at once, and compete with the failover. After a node failure, they start later. */
    private static final double POD_START_CPUS = 0.3;

    private final Duration deadline;

    private DrainNode(Target target, Duration deadline) {
        super(target, FailureMode.DRAINED, Capability.POD_PROCESSES);
        this.deadline = deadline;
    }

    /**
     * Drains the target node, all nodes of the target zone, or the nodes of the target pods.
     *
     * @param deadline the timeout of the drain; must be positive
     */
    public static DrainNode of(Target target, Duration deadline) {
        return new DrainNode(target, deadline);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);

        return new PreparedAct(
                new Injected(TargetResolver.hit(testbed, nodes), List.of(new Undo.Uncordon(nodes))),
                () -> sight(testbed, nodes),
                time -> {
                    // Fails before any node is cordoned if the drain could never complete.
                    new Evictions(testbed, () -> evictable(testbed, nodes)).requirePossible();
                    for (var node : nodes) {
                        testbed.cluster().cordon(node, true);
                    }
                    new Evictions(testbed, () -> nextNode(evictable(testbed, nodes))).carryOut(this, deadline, time);
                });
    }

    @Override
    @API(status = INTERNAL)
    public double hostCpus() {
        return POD_START_CPUS;
    }

    /** The remaining pods of the first node that has any. */
    private static List<PodStatus> nextNode(List<PodStatus> left) {
        var first = left.stream().map(PodStatus::node).min(Comparator.naturalOrder());
        return left.stream()
                .filter(pod -> first.equals(Optional.of(pod.node())))
                .toList();
    }

    /** Excludes DaemonSet pods, static pods and finished pods. */
    private static List<PodStatus> evictable(Testbed testbed, Set<String> nodes) {
        return testbed.cluster().podsOn(nodes).stream()
                .filter(pod ->
                        !pod.owner().startsWith("DaemonSet/") && !pod.owner().startsWith("Node/"))
                .filter(pod -> !pod.phase().equals("Succeeded") && !pod.phase().equals("Failed"))
                .toList();
    }

    /** Checks which nodes are cordoned, and which evicted pods still have processes. */
    private static Observation sight(Testbed testbed, NavigableSet<String> nodes) {
        var cordoned = testbed.cluster().nodes().stream()
                .filter(NodeStatus::cordoned)
                .map(NodeStatus::name)
                .toList();
        var looks = testbed.podProcesses().look();
        var running = new TreeSet<String>();
        for (var pod : evictable(testbed, nodes)) {
            if (looks.get(pod.node()).pod(pod.uid()).processes() > 0) {
                running.add(pod.id());
            }
        }
        var observation = BlastRadiusCheck.compare(
                nodes,
                cordoned,
                "cordoned: " + BlastRadiusCheck.some(cordoned) + "; evictable pods still running: "
                        + BlastRadiusCheck.some(running));
        return observation.ofTargets() == Extent.LANDED && !running.isEmpty()
                ? observation.downgradedTo(Extent.PARTLY, "the drain is not complete")
                : observation;
    }

    @Override
    public String toString() {
        return "drain " + target + " within " + Words.of(deadline);
    }
}
