package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A testbed without a cluster, unless it is given one.
 *
 * @param strange why it is not ours; empty when it is
 * @param connect its Kubernetes API, asked for each time that it is needed
 */
public record FakeTestbed(
        Machines machines, Set<Capability> capabilities, Supplier<String> strange, Supplier<Cluster> connect)
        implements QuietTestbed {
    /** One that is ours. */
    public FakeTestbed(Machines machines, Set<Capability> capabilities) {
        this(machines, capabilities, () -> "");
    }

    /** One without a cluster. */
    public FakeTestbed(Machines machines, Set<Capability> capabilities, Supplier<String> strange) {
        this(machines, capabilities, strange, () -> {
            throw new UnsupportedOperationException();
        });
    }

    @Override
    public Topology topology() {
        var nodes = new ArrayList<Node>();
        nodes.add(new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()));
        machines.all()
                .forEach(machine -> nodes.add(
                        new Node(machine.node(), Node.NodeRole.WORKER, Map.of(Zone.LABEL, "zone-a"), List.of())));
        return new Topology("fake", 6443, nodes, List.of());
    }

    @Override
    public Cluster cluster() {
        return connect.get();
    }

    @Override
    public void verifyIdentity() {
        if (!strange.get().isEmpty()) {
            throw new Problem(strange.get(), "Nothing was touched.");
        }
    }

    @Override
    public Path kubeconfig() {
        throw new UnsupportedOperationException();
    }
}
