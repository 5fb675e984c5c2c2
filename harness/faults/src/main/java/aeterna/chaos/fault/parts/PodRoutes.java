package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.ProbeResult;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.Reachability.Route;
import aeterna.chaos.model.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The connections of some pods that work before a fault. Only those can show an effect: a NetworkPolicy may already block the others.
 *
 * @param open a connection test that succeeded, for each such route
 */
record PodRoutes(Testbed testbed, NavigableMap<Route, Dial> open) {
    /** The time that a connection test waits for an answer that is not delayed. */
    static final Duration TIMEOUT = Duration.ofMillis(500);

    /**
     * Tests the routes from and to the targets: between each other, the bystanders, and the control-plane node, through which clients
     * connect.
     */
    static PodRoutes find(Testbed testbed, List<PodStatus> targets, List<PodStatus> bystanders) {
        var pods = new ArrayList<>(targets);
        pods.addAll(bystanders);
        var controlPlane = testbed.cluster().nodes().stream()
                .filter(node -> testbed.topology().node(node.name()).role() == Node.NodeRole.CONTROL_PLANE)
                .toList();
        var points = Reachability.of(testbed, controlPlane, pods).points();
        var ids = TargetResolver.ids(targets);
        var untested = new ArrayList<Map.Entry<Route, Dial>>();
        points.forEach((from, source) -> points.forEach((to, destination) -> {
            if (!from.equals(to) && (ids.contains(from) || ids.contains(to))) {
                untested.add(Map.entry(
                        new Route(from, to), Dial.connect(source.place(), destination.address(), destination.port())));
            }
        }));
        var routes = new PodRoutes(testbed, new ConcurrentSkipListMap<>());
        // Twice, because a busy host may answer late.
        routes.keepOpen(untested);
        routes.keepOpen(untested);
        // A server may log or count connections that send nothing, so its own ports are the last resort.
        routes.keepOpen(pods.stream()
                .flatMap(pod -> routes.throughDeclaredPorts(pod, untested).stream())
                .toList());
        return routes;
    }

    private List<Map.Entry<Route, Dial>> throughDeclaredPorts(PodStatus pod, List<Map.Entry<Route, Dial>> all) {
        var blocked = all.stream()
                .filter(test -> test.getKey().to().equals(pod.id()) && !open.containsKey(test.getKey()))
                .toList();
        if (blocked.isEmpty()) {
            return List.of();
        }
        return testbed.cluster().manifest("v1", "Pod", pod.namespace(), pod.name()).stream()
                .flatMap(manifest -> manifest.listAt("spec", "containers").stream())
                .flatMap(container -> container.listAt("ports").stream())
                .filter(port -> port.textAt("protocol").orElse("TCP").equals("TCP"))
                .flatMap(port -> port.numberAt("containerPort").stream())
                .flatMap(port -> blocked.stream()
                        .map(test -> Map.entry(
                                test.getKey(), Dial.connect(test.getValue().from(), pod.address(), port))))
                .toList();
    }

    /** Adds the routes whose test succeeds. */
    void keepOpen(List<Map.Entry<Route, Dial>> candidates) {
        var tests = candidates.stream()
                .filter(test -> !open.containsKey(test.getKey()))
                .toList();
        if (tests.isEmpty()) {
            return;
        }
        var contacts =
                testbed.prober().reach(tests.stream().map(Map.Entry::getValue).toList());
        for (int i = 0; i < tests.size(); i++) {
            if (contacts.get(i).answered()) {
                open.putIfAbsent(tests.get(i).getKey(), tests.get(i).getValue());
            }
        }
    }

    /** The open routes between two pods: none, one or both directions. */
    List<Route> between(PodStatus one, PodStatus other) {
        return Set.of(new Route(one.id(), other.id()), new Route(other.id(), one.id())).stream()
                .filter(open::containsKey)
                .toList();
    }

    /** Lets the routes of the pod with that id start and end at its replacement. */
    void redirect(String id, PodStatus replacement) {
        open.replaceAll((route, test) -> Dial.connect(
                route.from().equals(id) ? TargetResolver.place(replacement) : test.from(),
                route.to().equals(id) ? replacement.address() : test.address(),
                test.port()));
    }

    /** Tests those routes at the same moment. */
    NavigableMap<Route, ProbeResult> test(Collection<Route> routes, Duration timeout) {
        var ordered = List.copyOf(routes);
        var contacts = testbed.prober().reach(ordered.stream().map(open::get).toList(), timeout);
        var results = new TreeMap<Route, ProbeResult>();
        for (int i = 0; i < ordered.size(); i++) {
            results.put(ordered.get(i), contacts.get(i));
        }
        return results;
    }
}
