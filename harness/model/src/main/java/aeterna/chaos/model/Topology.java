package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The nodes and zones of a testbed.
 *
 * @param name the file's name without its extension, such as {@code three-zones}
 * @param apiPort the port of the Kubernetes API on 127.0.0.1, 1 to 65535
 * @param nodes the control-plane node, then the workers in the order of the file
 * @param ports further ports published on 127.0.0.1
 */
@API(status = STABLE)
public record Topology(
        String name,
        int apiPort,
        List<Node> nodes,
        @API(status = INTERNAL) List<PortMapping> ports) {
    private static final Pattern ORDINAL = Pattern.compile("zone-[a-z]");

    /** The fewest zones that keep a majority after one zone fails. */
    private static final int MAJORITY = 3;

    /**
     * @throws IllegalArgumentException unless there is exactly one control plane (first) and at least one worker, and names differ
     */
    public Topology {
        nodes = List.copyOf(nodes);
        ports = List.copyOf(ports);
        if (nodes.isEmpty() || nodes.get(0).role() != Node.NodeRole.CONTROL_PLANE) {
            throw new IllegalArgumentException("the first node of a topology must be the control plane");
        }
        if (nodes.stream()
                        .filter(node -> node.role() == Node.NodeRole.CONTROL_PLANE)
                        .count()
                != 1) {
            throw new IllegalArgumentException("a topology must have exactly one control plane");
        }
        if (nodes.size() < 2) {
            throw new IllegalArgumentException("a topology must have at least one worker");
        }
        if (nodes.stream().map(Node::name).distinct().count() != nodes.size()) {
            throw new IllegalArgumentException("two nodes of the topology have the same name");
        }
    }

    /** A copy in which each port that is in use on 127.0.0.1 is replaced by the next free one. */
    @API(status = INTERNAL)
    public Topology onFreePorts(IntPredicate free) {
        var assigned = ports.stream().map(PortMapping::hostPort).collect(Collectors.toCollection(HashSet::new));
        assigned.add(apiPort);
        IntUnaryOperator place = port ->
                free.test(port) ? port : PortMapping.free(port, other -> free.test(other) && assigned.add(other));
        return new Topology(
                name,
                place.applyAsInt(apiPort),
                nodes,
                ports.stream()
                        .map(port -> new PortMapping(place.applyAsInt(port.hostPort()), port.containerPort()))
                        .toList());
    }

    /** The control-plane node, which node faults never target. */
    public Node controlPlane() {
        return nodes.get(0);
    }

    /** The worker nodes, in the order of the file. */
    public List<Node> workers() {
        return nodes.subList(1, nodes.size());
    }

    /** Every zone that has a node, by name. */
    public SortedSet<Zone> zones() {
        return nodes.stream().flatMap(node -> node.zone().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The zone with that name. If the topology uses other names, {@code zone-a} means its first zone, {@code zone-b} its second. */
    public Zone zone(String zoneName) {
        var zones = List.copyOf(zones());
        int place = ORDINAL.matcher(zoneName).matches() ? zoneName.charAt(zoneName.length() - 1) - 'a' : zones.size();
        return place < zones.size()
                        && zones.stream()
                                .noneMatch(zone -> ORDINAL.matcher(zone.name()).matches())
                ? zones.get(place)
                : new Zone(zoneName);
    }

    /** True if scenarios for the other topology can run on this one: both have the same number of zones, or at least three. */
    @API(status = INTERNAL)
    public boolean canReplace(Topology other) {
        return Math.min(MAJORITY, zones().size())
                == Math.min(MAJORITY, other.zones().size());
    }

    /** The nodes in a zone, in the order of the file; empty for a zone that is not in the topology. */
    public List<Node> nodesIn(Zone zone) {
        return nodes.stream()
                .filter(node -> node.zone().filter(zone::equals).isPresent())
                .toList();
    }

    /** Groups items by the zone of their node. Empty zones are included, and items outside every zone are left out. */
    public <T> SortedMap<Zone, List<T>> perZone(Collection<T> items, Function<T, String> node) {
        var perZone = new TreeMap<Zone, List<T>>();
        for (var zone : zones()) {
            var nodes = nodesIn(zone).stream().map(Node::name).toList();
            perZone.put(
                    zone,
                    items.stream()
                            .filter(thing -> nodes.contains(node.apply(thing)))
                            .toList());
        }
        return perZone;
    }

    public Node node(String nodeName) {
        return nodes.stream()
                .filter(node -> node.name().equals(nodeName))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "there is no node '" + nodeName + "' in the topology " + name,
                        "Use one of: " + nodes.stream().map(Node::name).collect(Collectors.joining(", ")) + "."));
    }
}
