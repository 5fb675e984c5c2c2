package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Zone;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Resolves a target to the nodes or pods that a fault acts on. */
public final class TargetResolver {
    /** Nodes that fail within this time fail simultaneously, as far as any failover timer can tell. */
    public static final Duration TOGETHER = Duration.ofMillis(250);

    private TargetResolver() {}

    /**
     * The nodes behind a target: those it names, all of the zones it names, or those that its pods run on.
     *
     * @throws Problem when there are none, or one of them is the control plane or not whole
     */
    public static NavigableSet<String> nodes(Testbed testbed, Target target, RandomGenerator random) {
        return nodes(testbed, target, target.resolve(random));
    }

    /** The same for a target that is already resolved. */
    public static NavigableSet<String> nodes(Testbed testbed, Target target, BlastRadius blastRadius) {
        var nodes = new TreeSet<>(blastRadius.nodes());
        for (var zone : blastRadius.zones()) {
            nodesIn(testbed, zone).forEach(node -> nodes.add(node.name()));
        }
        if (nodes.isEmpty() && !blastRadius.pods().isEmpty()) {
            PodsGoneWitness.victims(blastRadius.pods(), testbed.cluster().pods(), target)
                    .forEach(pod -> nodes.add(pod.node()));
        }
        if (nodes.isEmpty()) {
            throw new Problem(target + " resolves to no node", "Use a target that selects nodes, zones or pods.");
        }
        for (var name : nodes) {
            if (testbed.topology().node(name).role() == Node.NodeRole.CONTROL_PLANE) {
                throw new Problem(
                        target + " is " + name + ", the control-plane node, which node faults never target",
                        "Target a worker node, or use the fault control-plane-outage.");
            }
        }
        requireWhole(testbed, target, nodes);
        return nodes;
    }

    /** The nodes of that zone, at least one. */
    public static List<Node> nodesIn(Testbed testbed, String zone) {
        var topology = testbed.topology();
        var nodes = topology.nodesIn(new Zone(zone));
        if (nodes.isEmpty()) {
            throw new Problem(
                    "the topology " + topology.name() + " has no node in zone '" + zone + "'",
                    topology.zones().isEmpty()
                            ? "None of its nodes has a zone. Add the label " + Zone.LABEL + "."
                            : "Use one of: "
                                    + String.join(
                                            ", ",
                                            topology.zones().stream()
                                                    .map(Zone::name)
                                                    .toList()) + ".");
        }
        return nodes;
    }

    static void requireWhole(Testbed testbed, Target target, Set<String> nodes) {
        if (!testbed.hasMachines()) {
            return;
        }
        testbed.machines().all().stream()
                .filter(machine -> nodes.contains(machine.node()) && !machine.available())
                .findFirst()
                .ifPresent(machine -> {
                    throw new Problem(
                            target + " is " + machine.node() + ", which already has a fault: power " + machine.power()
                                    + ", network " + machine.network(),
                            "Remove that fault with `./chaos heal`.");
                });
    }

    /** These nodes, and the zones that consist only of them. */
    public static BlastRadius hit(Testbed testbed, Collection<String> nodes) {
        var zones = testbed.topology().zones().stream()
                .filter(zone -> testbed.topology().nodesIn(zone).stream()
                        .map(Node::name)
                        .allMatch(nodes::contains))
                .map(Zone::name)
                .toList();
        return BlastRadius.of(List.of(), nodes, zones);
    }

    /** The pods behind a target; throws a problem when there are none, or one of them is not running. */
    public static List<PodStatus> pods(Testbed testbed, Target target, RandomGenerator random) {
        return PodsGoneWitness.victims(
                target.resolve(random).pods(), testbed.cluster().pods(), target);
    }

    /** The plan of a fault that hits only these pods. */
    public static Injected onPods(Collection<PodStatus> pods, List<Undo> undo) {
        return new Injected(BlastRadius.of(ids(pods), List.of(), List.of()), undo);
    }

    /** The runtime IDs of a pod's containers and sidecars, by name. */
    public static Map<String, String> containers(Testbed testbed, PodStatus pod) {
        var parts = testbed.cluster()
                .parts(pod.namespace(), pod.name())
                .orElseThrow(() -> new Problem(
                        pod.id() + " no longer exists", "Run the experiment again when the stack is steady."));
        var containers = new TreeMap<>(parts.containers());
        containers.putAll(parts.sidecars());
        return containers;
    }

    /** The runtime ID of one of those containers; throws a problem when the pod has none of that name. */
    public static String container(PodStatus pod, Map<String, String> containers, String name) {
        return Optional.ofNullable(containers.get(name))
                .orElseThrow(() -> new Problem(
                        pod.id() + " has no running container '" + name + "'",
                        "Use one of: " + String.join(", ", containers.keySet()) + "."));
    }

    public static Place place(PodStatus pod) {
        return new Place(pod.node(), pod.uid());
    }

    public static List<String> ids(Collection<PodStatus> pods) {
        return pods.stream().map(PodStatus::id).toList();
    }

    /** Refuses an injection that did not reach all nodes simultaneously. */
    static void requireTogether(Object fault, Collection<String> nodes, Duration skew) {
        if (skew.compareTo(TOGETHER) > 0) {
            throw new Problem(
                    fault + " reached " + String.join(", ", nodes) + " " + skew.toMillis() + " ms apart; the limit is "
                            + TOGETHER.toMillis() + " ms",
                    "The nodes did not fail simultaneously. Run the experiment again on a host with less load.");
        }
    }

    /** The words for how far apart several nodes were hit. */
    public static String apart(Collection<String> nodes, Duration skew) {
        return nodes.size() < 2 ? "" : ", within " + skew.toMillis() + " ms of each other";
    }

    public static String inWords(Collection<Place> places) {
        return places.stream().map(Place::toString).collect(Collectors.joining(", "));
    }
}
