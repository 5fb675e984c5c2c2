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
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Allocates memory on a node. The fault is refused if the host would have less than 2 GiB left. */
@API(status = STABLE)
public final class StressMemory extends TargetedFault implements HeldFault {
    /** The memory that must remain available on the host. */
    private static final long SPARE = 2L << 30;

    private final int mebibytes;

    private StressMemory(Target target, int mebibytes) {
        super(target, Capability.STRAIN);
        this.mebibytes = mebibytes;
    }

    /**
     * Stresses the target node, all nodes of the target zone, or the nodes of the target pods.
     *
     * @param mebibytes the memory to allocate on each node, 64 to 65536
     * @throws IllegalArgumentException if it is out of range
     */
    public static StressMemory of(Target target, int mebibytes) {
        if (mebibytes < 64 || mebibytes > 65_536) {
            throw new IllegalArgumentException("memory stress needs 64 to 65536 MiB");
        }
        return new StressMemory(target, mebibytes);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var tag = Tag.draw(random);
        var before = testbed.strain().look();
        var free = before.values().stream().mapToLong(NodeLoad::freeBytes).min().orElse(0);
        requireSpare(this, ((long) mebibytes << 20) * nodes.size(), free);
        return new PreparedAct(
                new Injected(TargetResolver.hit(testbed, nodes), List.of(new Undo.EndStrain(tag, nodes))),
                () -> sight(testbed, nodes, before),
                () -> testbed.strain().stressMemory(tag, nodes, mebibytes));
    }

    static void requireSpare(Fault fault, long wanted, long free) {
        if (free < wanted + SPARE) {
            throw new Problem(
                    fault + " needs " + (wanted >> 20) + " MiB, and the host has " + (free >> 20) + " MiB available",
                    "Allocate less memory: " + (SPARE >> 20) + " MiB must remain available.");
        }
    }

    /** Requires four fifths of the allocation, because a node's own usage varies. */
    private Observation sight(Testbed testbed, Set<String> nodes, Map<String, NodeLoad> before) {
        var least = ((long) mebibytes << 20) * 4 / 5;
        var fuller = testbed.strain().look().entrySet().stream()
                .filter(node -> before.containsKey(node.getKey()))
                .filter(node -> node.getValue().memoryBytes()
                                - before.get(node.getKey()).memoryBytes()
                        >= least)
                .map(Map.Entry::getKey)
                .toList();
        return BlastRadiusCheck.compare(
                nodes,
                fuller,
                "nodes whose memory usage rose by at least " + (least >> 20) + " MiB: "
                        + BlastRadiusCheck.some(fuller));
    }

    @Override
    public String toString() {
        return "stress the memory of " + target + ": " + mebibytes
                + " MiB on the node, outside every container's limit";
    }
}
