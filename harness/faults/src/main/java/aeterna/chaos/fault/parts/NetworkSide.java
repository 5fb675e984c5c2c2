package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** One side of a network fault: either nodes with all their pods, or single pods. The other list is empty. */
public record NetworkSide(List<NodeStatus> nodes, List<PodStatus> pods) {
    /** What the target resolves to: nodes if it names nodes or zones, else pods. */
    public static NetworkSide of(Testbed testbed, Target target, RandomGenerator random) {
        // Resolved once, because a role may move to another pod.
        var blastRadius = target.resolve(random);
        var same = new Resolved(target, blastRadius);
        if (blastRadius.nodes().isEmpty() && blastRadius.zones().isEmpty()) {
            var pods = TargetResolver.pods(testbed, same, random);
            pods.stream().filter(pod -> pod.address().isEmpty()).findFirst().ifPresent(pod -> {
                throw new Problem(
                        pod.id() + " has no IP address yet", "Run the experiment again when the stack is steady.");
            });
            return new NetworkSide(List.of(), pods);
        }
        var names = TargetResolver.nodes(testbed, same, random);
        return new NetworkSide(
                testbed.cluster().nodes().stream()
                        .filter(node -> names.contains(node.name()))
                        .toList(),
                List.of());
    }

    /** A target that is already resolved. */
    public record Resolved(Target target, BlastRadius hit) implements Target {
        @Override
        public BlastRadius resolve(RandomGenerator random) {
            return hit;
        }

        @Override
        public String toString() {
            return target.toString();
        }
    }

    /** The names of its points in a matrix of {@link Reachability}. */
    public List<String> names() {
        var names = new ArrayList<String>();
        nodes.forEach(node -> names.add(node.name()));
        pods.forEach(pod -> names.add(pod.id()));
        return names;
    }

    /** The routes between both sides, in both directions. */
    public Set<Reachability.Route> routesTo(NetworkSide other) {
        var routes = new TreeSet<Reachability.Route>();
        for (var here : names()) {
            for (var there : other.names()) {
                routes.add(new Reachability.Route(here, there));
                routes.add(new Reachability.Route(there, here));
            }
        }
        return routes;
    }

    /** Where its packets arrive and leave. */
    public List<Place> places() {
        var places = new ArrayList<Place>();
        nodes.forEach(node -> places.add(Place.of(node.name())));
        pods.forEach(pod -> places.add(TargetResolver.place(pod)));
        return places;
    }

    /** The IPv4 networks that its packets come from: a node's own address, and those of its pods. */
    public List<String> networks() {
        var networks = new ArrayList<String>();
        for (var node : nodes) {
            networks.add(node.address() + "/32");
            if (!node.podRange().isEmpty()) {
                networks.add(node.podRange());
            }
        }
        pods.forEach(pod -> networks.add(pod.address() + "/32"));
        return networks;
    }

    /** The blast radius of both; throws a problem when a node or pod is on both sides. */
    public static BlastRadius hit(Testbed testbed, NetworkSide one, NetworkSide other) {
        var shared = new TreeSet<>(one.names());
        shared.retainAll(other.names());
        if (!shared.isEmpty()) {
            throw new Problem(
                    BlastRadiusCheck.some(shared) + " would be on both sides",
                    "Choose two sides that have no node or pod in common.");
        }
        var nodes = new ArrayList<String>();
        var pods = new ArrayList<String>();
        for (var networkSide : List.of(one, other)) {
            networkSide.nodes().forEach(node -> nodes.add(node.name()));
            pods.addAll(TargetResolver.ids(networkSide.pods()));
        }
        var zones = TargetResolver.hit(testbed, nodes).zones();
        return BlastRadius.of(pods, nodes, zones);
    }
}
