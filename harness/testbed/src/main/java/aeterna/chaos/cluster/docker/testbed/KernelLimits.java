package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The kernel settings of the Docker host, which all nodes share. The host may be remote.
 *
 * @param netops runs a {@code Netops} command on that host
 */
record KernelLimits(Function<Stream<String>, List<JsonNode>> netops) {
    /**
     * Raises limits that are too low and loads {@code br_netfilter}. Each change is reported, and lasts until the host reboots.
     *
     * @param node the nodes' image
     * @throws Problem naming what cannot be changed from here
     */
    void require(Image node, Progress progress) {
        raiseLimits(progress);
        loadBridgeFilter(node, progress);
    }

    private void loadBridgeFilter(Image node, Progress progress) {
        var report = netops.apply(Stream.of("bridgefilter")).get(0);
        var state = report.get("state").asString();
        if (state.equals("loaded")) {
            progress.report("loaded the kernel module br_netfilter");
        } else if (state.equals("missing") && node.flavour() == Image.Flavour.OFFLINE) {
            // Upstream's nodes manage without: k3s writes a rule for which the kernel loads it, and kind's network has
            // no bridge.
            throw new Problem(
                    "the Docker host lacks the kernel module br_netfilter, which pods need to reach Services on their own"
                            + " node; loading it failed: " + report.get("why").asString(),
                    "Load it on the Docker host: sudo modprobe br_netfilter");
        }
    }

    private void raiseLimits(Progress progress) {
        var low = netops.apply(Stream.of("limits"));
        low.stream()
                .filter(limit -> limit.get("raised").asBoolean())
                .forEach(limit -> progress.report("raised " + inWords(limit)));
        var stay =
                low.stream().filter(limit -> !limit.get("raised").asBoolean()).toList();
        if (!stay.isEmpty()) {
            throw new Problem(
                    "kernel limits on the Docker host are too low for the nodes: "
                            + stay.stream().map(KernelLimits::inWords).collect(Collectors.joining("; ")),
                    "Raise them on the Docker host: sudo sysctl -w "
                            + stay.stream()
                                    .map(limit -> limit.get("setting").asString() + "="
                                            + limit.get("least").asLong())
                                    .collect(Collectors.joining(" ")));
        }
    }

    private static String inWords(JsonNode limit) {
        return limit.get("setting").asString() + " is " + limit.get("present").asLong() + ", nodes need "
                + limit.get("least").asLong();
    }
}
