package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.NodeResidue;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** A testbed of such a cluster and those machines, which publishes all ports. */
record PublishingTestbed(FakeCluster cluster, Machines machines) implements QuietTestbed {
    private static final Topology TOPOLOGY = new Topology(
            "fake",
            6443,
            List.of(
                    new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("node-1", Node.NodeRole.WORKER, Map.of(), List.of())),
            // All that Services can have; here no program listens on them: refused at once.
            IntStream.rangeClosed(30_000, 32_767)
                    .mapToObj(published -> new PortMapping(1, published))
                    .toList());

    @Override
    public Topology topology() {
        return TOPOLOGY;
    }

    @Override
    public PodProcesses podProcesses() {
        return cluster;
    }

    @Override
    public NodeResidue nodeResidue() {
        return () -> List.copyOf(cluster.nodeTraces);
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.allOf(Capability.class);
    }

    @Override
    public Path kubeconfig() {
        return cluster.kubeconfig;
    }
}
