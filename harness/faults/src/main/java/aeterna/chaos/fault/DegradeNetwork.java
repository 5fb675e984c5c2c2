package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PodTraffic;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Reachability;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** Adds latency or packet loss between zones, nodes or pods, or a bandwidth limit between zones or nodes, in both directions. */
@API(status = STABLE)
public final class DegradeNetwork implements HeldFault {
    private final Target one;
    private final Target other;
    private final Degradation how;

    private DegradeNetwork(Target one, Target other, Degradation how) {
        this.one = one;
        this.other = other;
        this.how = how;
    }

    /** Degrades the network between two targets, which must both resolve to nodes or zones, or both to pods. */
    public static DegradeNetwork between(Target one, Target other, Degradation how) {
        return new DegradeNetwork(one, other, how);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return Set.of(Capability.TRAFFIC);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var near = NetworkSide.of(testbed, one, random);
        var far = NetworkSide.of(testbed, other, random);
        if (near.nodes().isEmpty() && far.nodes().isEmpty() && how.kilobitsPerSecond() == 0) {
            return PodTraffic.between(testbed, near.pods(), far.pods()).degrade(Tag.draw(random), how);
        }
        if (near.nodes().isEmpty() || far.nodes().isEmpty()) {
            throw new Problem(
                    this + " targets pods",
                    "This fault works between nodes or zones. Target the nodes of those pods instead.");
        }
        var tag = Tag.draw(random);
        var blastRadius = NetworkSide.hit(testbed, near, far);
        var flows = new ArrayList<>(flows(near, far));
        flows.addAll(flows(far, near));
        var means = testbed.traffic().means(how);
        var matrix = Reachability.ofNodes(testbed);
        return new PreparedAct(
                new Injected(blastRadius, List.of(new Undo.ClearTraffic(tag))).degrading(how),
                () -> sight(testbed, matrix, near, far, means, tag),
                () -> testbed.traffic().degrade(tag, flows, how));
    }

    /** Matches outgoing packets, because queueing disciplines apply on egress. */
    private static List<Flow> flows(NetworkSide from, NetworkSide to) {
        return from.places().stream()
                .flatMap(place -> to.networks().stream().map(network -> Flow.leaving(place, network)))
                .toList();
    }

    /** Measures connection times between the sides, and reads the kernels' packet counters. */
    private Observation sight(
            Testbed testbed, Reachability matrix, NetworkSide near, NetworkSide far, String means, String tag) {
        var between = near.routesTo(far);
        var contacts = matrix.look();
        var slowest = Reachability.slowest(contacts, between);
        var counts = testbed.traffic().look().stream()
                .filter(count -> count.tag().equals(tag))
                .toList();
        var acting = counts.stream()
                .filter(count -> count.packets() > 0)
                .filter(count -> how.kilobitsPerSecond() == 0 || count.shaped())
                .map(count -> count.at().toString())
                .toList();
        var sides = new ArrayList<>(near.names());
        sides.addAll(far.names());
        var observation = BlastRadiusCheck.compare(
                sides,
                acting,
                "using " + means + ": "
                        + counts.stream().mapToLong(count -> count.packets()).sum()
                        + " packets affected on " + BlastRadiusCheck.some(acting)
                        + "; the slowest connection between the two sides took "
                        + slowest.toMillis() + " ms");
        if (observation.ofTargets() != Extent.LANDED || how.latency().isZero() || how.lossPercent() > 0) {
            return observation;
        }
        var least = how.latency().minus(how.jitter()).multipliedBy(2);
        var fast = between.stream()
                .filter(route -> contacts.get(route).answered()
                        && contacts.get(route).took().compareTo(least) < 0)
                .collect(Collectors.toCollection(TreeSet::new));
        return fast.isEmpty() || least.compareTo(Duration.ofMillis(1)) < 0
                ? observation
                : observation.downgradedTo(
                        Extent.PARTLY, fast.size() + " of " + between.size() + " connections were not delayed");
    }

    @Override
    public String toString() {
        return "degrade the network between " + one + " and " + other + ": " + how;
    }

    /** Without netem, a process handles every delayed packet. Lost packets are sent again. */
    @Override
    @API(status = API.Status.INTERNAL)
    public double hostCpus() {
        return 0.5;
    }
}
