package aeterna.chaos.cli.options;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Provider.TestbedPreview;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.doctor.Footprint;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Describes what {@code ./chaos up} would create. */
public final class TestbedPlan {
    private TestbedPlan() {}

    /**
     * Its nodes, zones, ports, images, memory and disk, line by line.
     *
     * @param stack what would be deployed on it; empty for the cluster alone
     */
    public static List<String> lines(
            Harness harness, Provider provider, TestbedRequest asked, Optional<StackRequest> stack) {
        var lines = new ArrayList<String>();
        // The preview below reports an unavailable Docker.
        var request = look(new ArrayList<>(), () -> provider.inherit(asked)).orElse(asked);
        var prospect = look(lines, () -> provider.prospect(request))
                .orElseGet(() -> new TestbedPreview(request.topology(), false, "would be created"));
        var topology = prospect.topology();
        lines.add("testbed " + request.name() + ", topology " + topology.name() + ", node timers "
                + request.timers().name() + ": " + prospect.fate());
        lines.add("nodes   " + topology.controlPlane().name() + " is the control plane, outside all zones");
        topology.zones()
                .forEach(zone -> lines.add("        "
                        + topology.nodesIn(zone).stream().map(Node::name).collect(Collectors.joining(", ")) + " in "
                        + zone));
        lines.add("ports   " + look(lines, harness::ports).orElse("") + ":" + topology.apiPort()
                + " for the API server; " + ports(topology));
        int nodes = topology.nodes().size();
        var footprint = look(lines, () -> {
                    var outlook = harness.imageOutlook(request.provider(), stack);
                    outlook.names()
                            .forEach((state, names) -> lines.add("images  " + state + ": " + String.join(", ", names)));
                    return outlook.footprint(nodes, harness.engineProbe());
                })
                .orElseGet(() -> new Footprint(nodes, Footprint.NodeKind.OURS, List.of()));
        lines.add("needs   " + footprint.text()
                + (stack.isPresent() && footprint.images().isEmpty() ? ", and more for the stack" : ""));
        if (!prospect.exists()) {
            try {
                harness.requireRoom(request, stack, Optional.empty());
                lines.addAll(harness.headroom(Optional.empty()).warnings(footprint));
            } catch (Problem refused) {
                lines.add("up would fail: " + refused.getMessage() + ". " + refused.remedy());
            }
        }
        return lines;
    }

    /** Adds a note instead of failing if Docker is unavailable. */
    private static <T> Optional<T> look(List<String> lines, Supplier<T> asked) {
        try {
            return Optional.of(asked.get());
        } catch (Problem away) {
            lines.add("not checked: " + away.getMessage());
            return Optional.empty();
        }
    }

    private static String ports(Topology topology) {
        return topology.ports().stream()
                .map(port -> port.hostPort() == port.containerPort()
                        ? String.valueOf(port.hostPort())
                        : port.hostPort() + " for " + port.containerPort())
                .collect(Collectors.joining(", ", "node ports ", ""));
    }
}
