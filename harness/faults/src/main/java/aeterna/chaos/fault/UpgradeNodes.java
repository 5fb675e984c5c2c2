package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedActs;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Drains and uncordons every worker in turn. As in a managed cluster, only PodDisruptionBudgets make it wait for the evicted pods.
 *
 * @param timeout the limit of each drain
 * @param pause how long each drained node stays cordoned
 */
public record UpgradeNodes(Duration timeout, Duration pause) implements OneShotFault {
    private static final Duration VERIFICATION = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(500);

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.POD_PROCESSES);
    }

    @Override
    public Duration injectionTime(Testbed testbed) {
        return timeout.plus(pause).multipliedBy(workers(testbed.topology()).size());
    }

    private static NavigableSet<String> workers(Topology topology) {
        return topology.nodes().stream()
                .filter(node -> node.role() == Node.NodeRole.WORKER)
                .map(Node::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = workers(testbed.topology());
        if (nodes.size() < 2) {
            throw new Problem("a node upgrade needs at least two worker nodes", "Use a larger topology.");
        }
        var done = new CopyOnWriteArrayList<String>();
        return new PreparedActs(
                // One node is out of service at a time, so the first stands for all.
                new Injected(TargetResolver.hit(testbed, List.of(nodes.first())), List.of(new Undo.Uncordon(nodes))),
                () -> BlastRadiusCheck.compare(
                        nodes,
                        done,
                        done.size() + " of " + nodes.size() + " nodes were seen drained and then schedulable"),
                (time, again) -> {
                    for (var node : nodes) {
                        var drain = DrainNode.of(Targets.on(testbed).node(node), timeout)
                                .prepare(testbed, random);
                        require(Extent.NOTHING, drain, node, time);
                        if (!done.isEmpty()) {
                            again.accept(drain.planned());
                        }
                        drain.inject(time);
                        require(Extent.LANDED, drain, node, time);
                        time.pause(pause);
                        testbed.cluster().cordon(node, false);
                        require(Extent.NOTHING, drain, node, time);
                        done.add(node);
                    }
                },
                () -> {});
    }

    private static void require(Extent wanted, PreparedFault drain, String node, Timekeeper time)
            throws InterruptedException {
        var last = time.until(VERIFICATION, LOOK, drain.witness()::look, seen -> seen.seen() == wanted);
        if (last.seen() != wanted) {
            throw new Problem(
                    "the upgrade of " + node + " did not take effect: " + last,
                    "Check the nodes with `./chaos status`.");
        }
    }

    @Override
    public String toString() {
        return "drain and uncordon every worker node in turn";
    }
}
