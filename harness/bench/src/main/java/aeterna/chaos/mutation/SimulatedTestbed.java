package aeterna.chaos.mutation;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.Usage;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A testbed that has only what the runner needs.
 *
 * @param fault has a worker for each of its steps
 */
public record SimulatedTestbed(FaultTimeline fault, Optional<Cluster> api) implements Testbed, Machines {
    SimulatedTestbed(FaultTimeline fault) {
        this(fault, Optional.empty());
    }

    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public String provider() {
        return "simulation";
    }

    @Override
    public Topology topology() {
        return new Topology(
                "one-node",
                6443,
                Stream.concat(
                                Stream.of(new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of())),
                                fault.nodes().stream()
                                        .map(name -> new Node(name, Node.NodeRole.WORKER, Map.of(), List.of())))
                        .toList(),
                List.of());
    }

    @Override
    public Cluster cluster() {
        return api.orElseThrow(SimulatedTestbed::notSimulated);
    }

    @Override
    public boolean disposable() {
        return true;
    }

    @Override
    public void verifyIdentity() {
        // Nothing real can be touched.
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.MACHINE_FREEZE);
    }

    @Override
    public Path kubeconfig() {
        throw notSimulated();
    }

    @Override
    public void close() {
        // It holds no connection.
    }

    @Override
    public Machines machines() {
        return this;
    }

    @Override
    public List<Machine> all() {
        return fault.nodes().stream()
                .map(name -> new Machine(name, "", Machine.Power.ON, Machine.Network.CONNECTED))
                .toList();
    }

    @Override
    public void thaw(Collection<String> nodes) {
        nodes.forEach(fault::thaw);
    }

    @Override
    public Usage usage() {
        throw notSimulated();
    }

    @Override
    public Duration freeze(Collection<String> nodes) {
        throw notSimulated();
    }

    @Override
    public Duration powerOff(Collection<String> nodes) {
        throw notSimulated();
    }

    @Override
    public void powerOn(Collection<String> nodes) {
        throw notSimulated();
    }

    @Override
    public Duration cutOff(Collection<String> nodes) {
        throw notSimulated();
    }

    @Override
    public void reconnect(Collection<String> nodes) {
        throw notSimulated();
    }

    private static UnsupportedOperationException notSimulated() {
        return new UnsupportedOperationException("not part of the simulation");
    }
}
