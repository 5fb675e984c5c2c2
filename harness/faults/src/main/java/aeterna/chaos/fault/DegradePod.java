package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.DegradedPodsWitness;
import aeterna.chaos.fault.parts.PodTraffic;
import aeterna.chaos.fault.parts.PodTraffic.Peers;
import aeterna.chaos.fault.parts.PodsFromInside;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Delays or drops a share of the packets that the target pods send. Other pods are not affected. */
@API(status = STABLE)
public final class DegradePod implements HeldFault {
    private final Target target;
    private final Degradation how;
    private final Peers peers;

    private DegradePod(Target target, Degradation how, Peers peers) {
        this.peers = peers;
        this.target = target;
        this.how = how;
    }

    /** Delays their packets by 100 ms. */
    public static DegradePod latency(Target pods) {
        return new DegradePod(pods, Degradation.LATE_POD, Peers.ALL);
    }

    /** Drops 30 % of their packets. */
    public static DegradePod packetLoss(Target pods) {
        return new DegradePod(pods, Degradation.LOSSY_POD, Peers.ALL);
    }

    /** Applies either latency or packet loss to what they send to those peers. */
    @API(status = INTERNAL)
    public static DegradePod of(Target pods, Degradation how, Peers peers) {
        return new DegradePod(pods, how, peers);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        // Without access to the nodes, client pods must be able to verify it.
        return Set.of(
                peers == Peers.ALL && DegradedPodsWitness.canVerify(how) ? Capability.POD_NETWORK : Capability.TRAFFIC);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        if (testbed.capabilities().contains(Capability.TRAFFIC)) {
            return PodTraffic.to(testbed, TargetResolver.pods(testbed, target, random), peers)
                    .degrade(Tag.draw(random), how);
        }
        var pods = PodsFromInside.of(testbed, target, random);
        var tag = Tag.draw(random);
        return pods.hit(
                tag,
                pod -> Flow.leaving(pod, ""),
                new DegradedPodsWitness(pods, how),
                packets -> testbed.traffic().degrade(tag, packets, how));
    }

    @Override
    public String toString() {
        return "degrade the network of " + target + (peers == Peers.ALL ? "" : " towards the API server") + ": " + how;
    }
}
