package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A cluster that belongs to its users: nothing but its Kubernetes API is within reach, and it must outlive every run. */
public record ForeignTestbed(Cluster cluster) implements Testbed {
    @Override
    public String name() {
        return "staging";
    }

    @Override
    public String provider() {
        return "foreign";
    }

    @Override
    public boolean disposable() {
        return false;
    }

    @Override
    public Topology topology() {
        return new Topology(
                "staging",
                6443,
                List.of(
                        new Node("control-plane", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                        new Node("worker", Node.NodeRole.WORKER, Map.of(Zone.LABEL, "zone-a"), List.of())),
                List.of());
    }

    /** A port on which nobody listens. */
    @Override
    public String address(int nodePort) {
        return "127.0.0.1:1";
    }

    @Override
    public void verifyIdentity() {}

    @Override
    public Set<Capability> capabilities() {
        return Set.of();
    }

    @Override
    public Path kubeconfig() {
        return Path.of("none");
    }

    @Override
    public void close() {}
}
