package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodTraffic;
import aeterna.chaos.fault.parts.PodTraffic.Peers;
import aeterna.chaos.fault.parts.PodsFromInside;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Drops all traffic to the target pods while their processes keep running. */
@API(status = STABLE)
public final class IsolatePod implements HeldFault {
    private final Target target;
    private final Peers peers;

    private IsolatePod(Target target, Peers peers) {
        this.peers = peers;
        this.target = target;
    }

    /** Isolates the target pods. */
    public static IsolatePod of(Target pods) {
        return new IsolatePod(pods, Peers.ALL);
    }

    /** Isolates the target pods from those peers. */
    @API(status = INTERNAL)
    public static IsolatePod of(Target pods, Peers peers) {
        return new IsolatePod(pods, peers);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return Set.of(peers == Peers.ALL ? Capability.POD_NETWORK : Capability.TRAFFIC);
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Floor> floor() {
        return peers == Peers.ALL ? target.floor(FailureMode.HUNG) : Optional.empty();
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        if (testbed.capabilities().contains(Capability.TRAFFIC)) {
            return PodTraffic.to(testbed, TargetResolver.pods(testbed, target, random), peers)
                    .cut(Tag.draw(random), peers == Peers.ALL);
        }
        var pods = PodsFromInside.of(testbed, target, random);
        var tag = Tag.draw(random);
        return pods.hit(
                tag,
                pod -> Flow.arriving(pod, ""),
                () -> sight(pods.look(1)),
                packets -> testbed.traffic().block(tag, packets));
    }

    private static Observation sight(PodsFromInside.Answers answers) {
        if (answers.aimedAt().isEmpty()) {
            return new Observation(Extent.REMEDIED, "the isolated pods were replaced");
        }
        var dark = answers.contacts().entrySet().stream()
                .filter(pod -> pod.getValue().stream().noneMatch(contact -> contact.answered())
                        && pod.getValue().stream().anyMatch(contact -> contact.outcome() != Reached.ABSENT))
                .map(Map.Entry::getKey)
                .toList();
        return BlastRadiusCheck.compare(
                answers.aimedAt(),
                dark,
                answers.probes() + " client pods tested " + answers.contacts().size() + " pods; unreachable: "
                        + BlastRadiusCheck.some(dark));
    }

    @Override
    public String toString() {
        return "isolate " + target + (peers == Peers.ALL ? " from all other pods" : " from the API server");
    }
}
