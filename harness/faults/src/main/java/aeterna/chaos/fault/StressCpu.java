package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.NodeLoad;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Limits a node's CPU and runs busy threads that compete for it. The limit protects the host and the other nodes. */
@API(status = STABLE)
public final class StressCpu extends TargetedFault implements HeldFault {
    private final int threads;
    private final int millicores;

    private StressCpu(Target target, int threads, int millicores) {
        super(target, Capability.STRAIN);
        this.threads = threads;
        this.millicores = millicores;
    }

    /**
     * Stresses the target node, all nodes of the target zone, or the nodes of the target pods.
     *
     * @param threads the number of busy threads, 1 to 64
     * @param millicores the CPU limit of each node, 50 to 64000
     * @throws IllegalArgumentException if a number is out of range
     */
    public static StressCpu of(Target target, int threads, int millicores) {
        if (threads < 1 || threads > 64 || millicores < 50 || millicores > 64_000) {
            throw new IllegalArgumentException("CPU stress needs 1 to 64 threads and 50 to 64000 millicores");
        }
        return new StressCpu(target, threads, millicores);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var tag = Tag.draw(random);
        var last = new AtomicReference<>(testbed.strain().look());
        return new PreparedAct(
                new Injected(TargetResolver.hit(testbed, nodes), List.of(new Undo.EndStrain(tag, nodes))),
                () -> sight(testbed, nodes, last),
                () -> testbed.strain().stressCpu(tag, nodes, threads, millicores));
    }

    /** Measures how long each node's threads have waited for a CPU since the last check. */
    private static Observation sight(Testbed testbed, Set<String> nodes, AtomicReference<Map<String, NodeLoad>> last) {
        var now = testbed.strain().look();
        var before = last.getAndSet(now);
        var starving = now.entrySet().stream()
                .filter(node -> before.containsKey(node.getKey()))
                .filter(node -> node.getValue().millicores() > 0)
                .filter(node -> node.getValue()
                                .throttled()
                                .compareTo(before.get(node.getKey()).throttled())
                        > 0)
                .map(Map.Entry::getKey)
                .toList();
        return BlastRadiusCheck.compare(
                nodes, starving, "nodes with CPU throttling: " + BlastRadiusCheck.some(starving));
    }

    @Override
    public String toString() {
        return "stress the CPU of " + target + ": " + threads + " threads, node limited to " + millicores
                + " millicores";
    }
}
