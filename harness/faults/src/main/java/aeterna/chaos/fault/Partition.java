package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TrafficCount;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Reachability;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Silently drops the packets between two sides, in one direction or both. A side is a zone, a set of nodes or a set of pods. Each side
 * still reaches the rest of the cluster. A one-way partition also prevents new TCP connections in both directions.
 */
@API(status = STABLE)
public final class Partition implements HeldFault {
    private final Target one;
    private final Target other;
    private final boolean bothWays;

    private Partition(Target one, Target other, boolean bothWays) {
        this.one = one;
        this.other = other;
        this.bothWays = bothWays;
    }

    /** Drops the packets in both directions. */
    public static Partition between(Target one, Target other) {
        return new Partition(one, other, true);
    }

    /** Drops the packets from {@code sender} to {@code receiver} only. */
    public static Partition from(Target sender, Target receiver) {
        return new Partition(sender, receiver, false);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return Set.of(Capability.TRAFFIC);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var sender = NetworkSide.of(testbed, one, random);
        var receiver = NetworkSide.of(testbed, other, random);
        var tag = Tag.draw(random);
        var blastRadius = NetworkSide.hit(testbed, sender, receiver);
        var flows = new ArrayList<>(flows(sender, receiver));
        if (bothWays) {
            flows.addAll(flows(receiver, sender));
        }
        var pods = new ArrayList<>(sender.pods());
        pods.addAll(receiver.pods());
        // Tests from all nodes, to detect a partition that affects more than its sides.
        var matrix = Reachability.of(testbed, testbed.cluster().nodes(), pods);
        return new PreparedAct(
                new Injected(blastRadius, List.of(new Undo.ClearTraffic(tag))),
                () -> sight(testbed, matrix, sender, receiver, tag, flows),
                () -> testbed.traffic().block(tag, flows));
    }

    /** Matches incoming packets, which have the sender's address even if they came through a Service. */
    private static List<Flow> flows(NetworkSide sender, NetworkSide receiver) {
        return receiver.places().stream()
                .flatMap(place -> sender.networks().stream().map(network -> Flow.arriving(place, network)))
                .toList();
    }

    /** Connection tests show the partition. Only the kernels' counters show its direction. */
    private static Observation sight(
            Testbed testbed, Reachability matrix, NetworkSide one, NetworkSide other, String tag, List<Flow> flows) {
        var wanted = one.routesTo(other);
        // A peer that nobody reaches is down for another reason, and is reported as such.
        var contacts = matrix.look();
        var dark = inWords(matrix.dark(contacts, wanted));
        var observation = BlastRadiusCheck.compare(
                inWords(wanted),
                dark,
                dark.size() + " of " + contacts.size() + " connections fail: " + BlastRadiusCheck.some(dark));
        if (observation.ofTargets() != Extent.LANDED) {
            return observation;
        }
        var blocking = testbed.traffic().look().stream()
                .filter(count -> count.tag().equals(tag))
                .map(TrafficCount::at)
                .collect(Collectors.toSet());
        var places = new HashSet<>(flows.stream().map(Flow::at).toList());
        return blocking.equals(places)
                ? observation
                : observation.downgradedTo(Extent.PARTLY, "packets are dropped on " + TargetResolver.inWords(blocking));
    }

    private static SortedSet<String> inWords(Set<Reachability.Route> routes) {
        return routes.stream().map(Reachability.Route::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public String toString() {
        return bothWays ? "partition " + one + " from " + other : "drop the packets from " + one + " to " + other;
    }
}
