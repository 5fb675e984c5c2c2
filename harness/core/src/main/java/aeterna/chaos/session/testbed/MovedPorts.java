package aeterna.chaos.session.testbed;

import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Topology;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the host ports that were moved because they were in use when the testbed was created. */
public final class MovedPorts {
    private MovedPorts() {}

    /** One line with all moved ports; empty if there are none. */
    public static Optional<String> line(Topology wanted, Topology made) {
        var before = hostPorts(wanted);
        var after = hostPorts(made);
        var moved = IntStream.range(0, Math.min(before.size(), after.size()))
                .boxed()
                .filter(port -> !before.get(port).equals(after.get(port)))
                .collect(Collectors.groupingBy(
                        port -> after.get(port) - before.get(port),
                        TreeMap::new,
                        Collectors.mapping(port -> String.valueOf(before.get(port)), Collectors.joining(", "))));
        return moved.isEmpty()
                ? Optional.empty()
                : Optional.of("some ports of 127.0.0.1 were in use when the testbed was created, so they were moved up "
                        + moved.entrySet().stream()
                                .map(group -> "by " + group.getKey() + ": " + group.getValue())
                                .collect(Collectors.joining("; ")));
    }

    private static List<Integer> hostPorts(Topology topology) {
        return Stream.concat(
                        Stream.of(topology.apiPort()), topology.ports().stream().map(PortMapping::hostPort))
                .toList();
    }
}
