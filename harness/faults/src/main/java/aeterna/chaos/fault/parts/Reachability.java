package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.lang3.compare.ComparableUtils;

/** Tests the connections between all pairs of nodes or pods. A refused connection counts as reachable. */
public record Reachability(Testbed testbed, SortedMap<String, Point> points) {
    /** Every kubelet listens here, on every node of every distribution. */
    public static final int KUBELET = 10_250;

    /** The API server's port in every supported distribution. */
    public static final int API_SERVER = 6443;

    /** A closed port suffices, because a refused connection proves that the peer is reachable. */
    private static final int CLOSED = 1;

    /** A node or pod, as the source and destination of connection tests. */
    public record Point(Place place, String address, int port) {}

    /** A pair of points, from the first to the second. */
    public record Route(String from, String to) implements Comparable<Route> {
        @Override
        public int compareTo(Route other) {
            return toString().compareTo(other.toString());
        }

        @Override
        public String toString() {
            return from + " → " + to;
        }
    }

    /** Between all nodes of the testbed. */
    public static Reachability ofNodes(Testbed testbed) {
        return of(testbed, testbed.cluster().nodes(), List.of());
    }

    /** Between those nodes and pods. */
    public static Reachability of(Testbed testbed, Collection<NodeStatus> nodes, Collection<PodStatus> pods) {
        var points = new TreeMap<String, Point>();
        nodes.forEach(node -> points.put(node.name(), new Point(Place.of(node.name()), node.address(), KUBELET)));
        pods.forEach(pod -> points.put(pod.id(), new Point(TargetResolver.place(pod), pod.address(), CLOSED)));
        return new Reachability(testbed, points);
    }

    /** Tests all routes at the same moment. */
    public Map<Route, Prober.ProbeResult> look() {
        return look(points.keySet().stream()
                .flatMap(from ->
                        points.keySet().stream().filter(to -> !from.equals(to)).map(to -> new Route(from, to)))
                .toList());
    }

    private Map<Route, Prober.ProbeResult> look(List<Route> routes) {
        var contacts = testbed.prober()
                .reach(routes.stream()
                        .map(route -> Dial.connect(
                                points.get(route.from()).place(),
                                points.get(route.to()).address(),
                                points.get(route.to()).port()))
                        .toList());
        var results = new TreeMap<Route, Prober.ProbeResult>();
        for (int i = 0; i < routes.size(); i++) {
            results.put(routes.get(i), contacts.get(i));
        }
        return results;
    }

    /** The routes without a response. Unexpected ones are tested again, because a busy host may respond late. */
    public SortedSet<Route> dark(Map<Route, Prober.ProbeResult> contacts, Collection<Route> expected) {
        var dark = dark(contacts);
        var unexpected =
                dark.stream().filter(route -> !expected.contains(route)).toList();
        if (!unexpected.isEmpty()) {
            dark.removeAll(unexpected);
            dark.addAll(dark(look(unexpected)));
        }
        return dark;
    }

    /** The routes without a response. */
    public static SortedSet<Route> dark(Map<Route, Prober.ProbeResult> contacts) {
        return contacts.entrySet().stream()
                .filter(route -> !route.getValue().answered())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The slowest answer that came back between those pairs; zero when none did. */
    public static Duration slowest(Map<Route, Prober.ProbeResult> contacts, Collection<Route> routes) {
        return routes.stream()
                .map(contacts::get)
                .filter(contact -> contact != null && contact.answered())
                .map(Prober.ProbeResult::took)
                .reduce(Duration.ZERO, ComparableUtils::max);
    }
}
