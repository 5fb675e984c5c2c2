package aeterna.chaos.fault;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Reachability;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Makes the callers of a node wait for responses when it loses power. The node has acknowledged their requests, so TCP has nothing to
 * retransmit and never notices the failure.
 *
 * <p>A freeze alone is not enough. Pools check an idle connection with a timeout, and would discard it. The node's packets are therefore
 * held back until the callers use all their connections. The frozen node's kernel then retransmits one response on each, and
 * acknowledges the next request.
 */
record RequestsInFlight(PowerOffNode failure) implements HeldFault {
    /** It must end before TCP's retransmission after 3 s. The next one, after 6 s, would miss HikariCP's validation timeout. */
    private static final Duration HELD_BACK = Duration.ofSeconds(2);

    /** Covers that retransmission and the callers' next requests. */
    private static final Duration FROZEN = Duration.ofSeconds(2);

    @Override
    public Set<Capability> requires() {
        var all = new HashSet<>(failure.requires());
        all.addAll(Set.of(Capability.TRAFFIC, Capability.MACHINE_FREEZE));
        return all;
    }

    @Override
    public Optional<Floor> floor() {
        return failure.floor();
    }

    @Override
    public Optional<Floor> nodeDetection(Testbed testbed) {
        return failure.nodeDetection(testbed);
    }

    @Override
    public Duration injectionTime(Testbed testbed) {
        return HELD_BACK.plus(FROZEN);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var off = failure.prepare(testbed, random);
        var nodes = new TreeSet<>(off.planned().hit().nodes());
        var networks = new NetworkSide(
                        testbed.cluster().nodes().stream()
                                .filter(node -> nodes.contains(node.name()))
                                .toList(),
                        List.of())
                .networks();
        var responses = Tag.draw(random);
        var heartbeats = Tag.draw(random);
        // Taken from last to first.
        var undo = new ArrayList<>(off.planned().undo());
        undo.addAll(List.of(new Undo.Thaw(nodes), new Undo.ClearTraffic(responses), new Undo.ClearTraffic(heartbeats)));
        var waiting = new AtomicLong();
        return new PreparedAct(
                off.planned().undoneBy(undo), () -> with(off.witness().look(), waiting.get()), time -> {
                    testbed.traffic().block(heartbeats, toApiServer(testbed, networks));
                    testbed.traffic().block(responses, toOtherNodes(testbed, nodes, networks));
                    time.pause(HELD_BACK);
                    testbed.machines().freeze(nodes);
                    testbed.traffic().clear(responses);
                    time.pause(FROZEN);
                    waiting.set(unreadRequests(testbed, nodes));
                    off.inject(time);
                    testbed.traffic().clear(heartbeats);
                });
    }

    /** A late lease renewal would delay the failover, although the recovery time counts from the first dropped packet. */
    private static List<Flow> toApiServer(Testbed testbed, List<String> networks) {
        var server = Place.of(testbed.topology().controlPlane().name());
        return networks.stream()
                .map(network -> new Flow(server, Flow.Direction.IN, network, "", "tcp", Reachability.API_SERVER))
                .toList();
    }

    private static List<Flow> toOtherNodes(Testbed testbed, Set<String> nodes, List<String> networks) {
        return testbed.machines().all().stream()
                .filter(machine -> machine.available() && !nodes.contains(machine.node()))
                .flatMap(machine -> networks.stream().map(network -> Flow.arriving(Place.of(machine.node()), network)))
                .toList();
    }

    private static long unreadRequests(Testbed testbed, Set<String> nodes) {
        return testbed.sockets(nodes).stream()
                .filter(socket -> socket.inbound() && socket.unread() > 0)
                .count();
    }

    private static Observation with(Observation off, long waiting) {
        if (off.seen() != Observation.Extent.LANDED) {
            return off;
        }
        return waiting == 0
                ? off.downgradedTo(Observation.Extent.PARTLY, "no request from another node was in flight")
                : new Observation(off.seen(), off.what() + "; connections with an unread request: " + waiting);
    }

    @Override
    public String toString() {
        return failure + " with requests in flight";
    }
}
