package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Prepares a fault that does the same to several nodes at once. */
public final class NodeFault {
    private NodeFault() {}

    /** {@code act} returns the time between the first and the last node, and {@code seen} finds the affected nodes. */
    public static PreparedFault aim(
            Object fault,
            Testbed testbed,
            NavigableSet<String> nodes,
            Undo undo,
            Function<Collection<String>, Duration> act,
            Function<Testbed, NodesAffected> seen) {
        var skew = new AtomicReference<>(Duration.ZERO);
        var blastRadius = TargetResolver.hit(testbed, nodes);
        return new PreparedAct(
                new Injected(blastRadius, List.of(undo)), () -> sight(seen.apply(testbed), nodes, skew.get()), () -> {
                    skew.set(act.apply(nodes));
                    TargetResolver.requireTogether(fault, nodes, skew.get());
                });
    }

    private static Observation sight(NodesAffected nodesAffected, NavigableSet<String> nodes, Duration skew) {
        var words = nodesAffected.words() + (nodesAffected.nodes().isEmpty() ? "" : TargetResolver.apart(nodes, skew));
        return BlastRadiusCheck.compare(nodes, nodesAffected.nodes(), words);
    }

    /** The nodes that show the effect, with the evidence. */
    public record NodesAffected(Collection<String> nodes, String words) {}
}
