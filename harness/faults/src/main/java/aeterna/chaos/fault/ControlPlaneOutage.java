package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Reachability;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Blocks the Kubernetes API port, also for the cluster's own controllers. The control-plane node keeps running and keeps forwarding
 * client traffic. Not applicable on upstream k3s, whose controllers bypass that port.
 */
@API(status = STABLE)
public final class ControlPlaneOutage implements HeldFault {
    private static final String VICTIM = "the API";

    private ControlPlaneOutage() {}

    /** Blocks the testbed's only API server. */
    public static ControlPlaneOutage ofTheApi() {
        return new ControlPlaneOutage();
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return Set.of(Capability.TRAFFIC, Capability.API_OUTAGE);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var node = testbed.topology().controlPlane().name();
        var all = testbed.cluster().nodes();
        var address = all.stream()
                .filter(one -> one.name().equals(node))
                .map(NodeStatus::address)
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the control-plane node " + node + " is not registered in the cluster",
                        "Recreate the testbed with `./chaos down` and `./chaos up`."));
        var others = all.stream()
                .map(NodeStatus::name)
                .filter(name -> !name.equals(node))
                .toList();
        var tag = Tag.draw(random);
        var flow = new Flow(Place.of(node), Flow.Direction.IN, "", "", "tcp", Reachability.API_SERVER);
        return new PreparedAct(
                new Injected(BlastRadius.of(List.of(), List.of(node), List.of()), List.of(new Undo.ClearTraffic(tag))),
                () -> sight(testbed, others, address, all),
                () -> testbed.traffic().block(tag, List.of(flow)));
    }

    /** Tests connections from each worker to the API server, to another port of its node, and to the other workers. */
    private static Observation sight(Testbed testbed, List<String> others, String address, List<NodeStatus> all) {
        var attempts = new ArrayList<Dial>();
        others.forEach(node -> attempts.add(Dial.connect(Place.of(node), address, Reachability.API_SERVER)));
        for (var node : all) {
            var from = others.get(0).equals(node.name()) ? others.getLast() : others.get(0);
            attempts.add(Dial.connect(Place.of(from), node.address(), Reachability.KUBELET));
        }
        var contacts = testbed.prober().reach(attempts);
        var closed = 0;
        for (int i = 0; i < others.size(); i++) {
            closed += contacts.get(i).answered() ? 0 : 1;
        }
        var dark = new ArrayList<String>();
        for (int i = 0; i < all.size(); i++) {
            if (!contacts.get(others.size() + i).answered()) {
                dark.add(all.get(i).name());
            }
        }
        var evidence = closed + " of " + others.size() + " nodes cannot reach the API server; unreachable nodes: "
                + BlastRadiusCheck.some(dark);
        if (closed > 0) {
            dark.add(VICTIM);
        }
        var observation = BlastRadiusCheck.compare(List.of(VICTIM), dark, evidence);
        return observation.ofTargets() == Observation.Extent.LANDED && closed < others.size()
                ? observation.downgradedTo(Observation.Extent.PARTLY, "some nodes still reach it")
                : observation;
    }

    @Override
    public String toString() {
        return "block the Kubernetes API while its node stays up";
    }
}
