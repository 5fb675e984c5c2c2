package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.HeldConnections;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Witness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Verifies that nodes lose power silently. Just before the fault, the control plane's node connects to each target's kubelet. No FIN,
 * reset or ICMP error may end those connections while the targets are off. Thread-safe.
 */
public final class SilenceWitness implements Witness {
    private final Witness power;
    private final List<String> nodes;
    private volatile Watched watched;

    private record Watched(HeldConnections connections, List<Reached> before) {}

    private SilenceWitness(Witness power, Collection<String> nodes) {
        this.power = power;
        this.nodes = List.copyOf(nodes);
    }

    /** Adds this witness to a fault that powers those nodes off. */
    public static PreparedFault around(PreparedFault off, Testbed testbed, Collection<String> nodes) {
        var witness = new SilenceWitness(off.witness(), nodes);
        var peer = Place.of(testbed.topology().controlPlane().name());
        var kubelets = Reachability.ofNodes(testbed).points();
        var attempts = witness.nodes.stream()
                .map(node -> kubelets.get(node))
                .map(kubelet -> Dial.connect(peer, kubelet.address(), kubelet.port()))
                .toList();
        return new PreparedAct(off.planned(), witness, time -> {
            // A node that boots resets its connection, so only a failed injection has to close them.
            var connections = testbed.prober().hold(attempts);
            try {
                witness.watched = new Watched(connections, connections.states());
                off.inject(time);
            } catch (Exception failed) {
                connections.close();
                throw failed;
            }
        });
    }

    @Override
    public Observation look() {
        var known = watched;
        if (known == null) {
            return power.look();
        }
        // In this order, the reset from a node that has just booted is not taken for one from a node that is off.
        var now = known.connections().states();
        var off = power.look();
        if (off.ofTargets() != Extent.LANDED) {
            return off;
        }
        var evidence = new ArrayList<>(List.of(off.what()));
        for (var i = 0; i < nodes.size(); i++) {
            var connection = "a connection to " + nodes.get(i) + " from before the fault";
            var before = known.before().get(i);
            if (before == Reached.TIMEOUT || before == Reached.REFUSED) {
                // After an earlier fault, the node may be isolated or still booting.
                evidence.add("the silence of " + nodes.get(i)
                        + " is not verified, because it accepted no connection before the fault");
            } else if (now.get(i) == Reached.CONNECTED) {
                evidence.add(connection + " is still half-open");
            } else {
                return off.downgradedTo(Extent.PARTLY, connection + " should be half-open, but is " + now.get(i));
            }
        }
        return new Observation(off.seen(), String.join("; ", evidence), off.ofTargets());
    }
}
