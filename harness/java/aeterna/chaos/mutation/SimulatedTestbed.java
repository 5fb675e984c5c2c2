package aeterna.chaos.mutation;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.Usage;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Machine;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A testbed of one node that has only what the runner needs: it is there, and thawing it removes the fault. */
record SimulatedTestbed(SimulatedFault fault) implements Testbed, Machines {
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
                List.of(
                        new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                        new Node(SimulatedFault.NODE, Node.NodeRole.WORKER, Map.of(), List.of())),
                List.of());
    }

    @Override
    public Cluster cluster() {
        throw notSimulated();
    }

    @Override
    public boolean disposable() {
        return true;
    }

    @Override
    public void demandOurs() {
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
        return List.of(new Machine(SimulatedFault.NODE, "", Machine.Power.ON, Machine.Network.CONNECTED));
    }

    @Override
    public void thaw(Collection<String> nodes) {
        fault.remove();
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
