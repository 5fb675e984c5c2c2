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
     * Raises limits that are too low and loads {@code br_netfilter}. Each change is announced first, and lasts until the host reboots.
     *
     * @param node the nodes' image
     * @throws Problem naming what cannot be changed from here
     */
    void require(Image node, Progress progress) {
        raiseLimits(progress);
        loadBridgeFilter(node, progress);
    }

    private void loadBridgeFilter(Image node, Progress progress) {
        if (!isMissing(netops.apply(Stream.of("bridgefilter", "--dry-run")).get(0))) {
            return;
        }
        progress.report("loading the kernel module br_netfilter on the Docker host, until it reboots");
        var report = netops.apply(Stream.of("bridgefilter")).get(0);
        if (isMissing(report) && node.flavour() == Image.Flavour.OFFLINE) {
            // Upstream's nodes manage without: k3s writes a rule for which the kernel loads it, and kind's network has
            // no bridge.
            throw new Problem(
                    "the Docker host lacks the kernel module br_netfilter, which pods need to reach Services on their own"
                            + " node; loading it failed: " + report.get("why").asString(),
                    "Load it on the Docker host: sudo modprobe br_netfilter");
        }
    }

    private static boolean isMissing(JsonNode report) {
        return report.get("state").asString().equals("missing");
    }

    private void raiseLimits(Progress progress) {
        var low = netops.apply(Stream.of("limits", "--dry-run"));
        if (low.isEmpty()) {
            return;
        }
        low.forEach(
                limit -> progress.report("raising a sysctl of the Docker host, until it reboots: " + inWords(limit)));
        var stay = netops.apply(Stream.of("limits")).stream()
                .filter(limit -> !limit.get("raised").asBoolean())
                .toList();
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
