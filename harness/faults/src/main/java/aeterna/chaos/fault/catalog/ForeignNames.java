package aeterna.chaos.fault.catalog;

import aeterna.chaos.format.Nearest;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The faults that stand for those of Chaos Mesh and Litmus. The fault reference shows this table. */
public final class ForeignNames {
    /** Each row is: Chaos Mesh's kinds and actions, Litmus's experiments, and our faults. */
    private static final List<Equivalent> ROWS = List.of(
            new Equivalent("PodChaos pod-kill", "pod-delete", "kill-pod-abruptly kill-pod-gracefully"),
            new Equivalent("PodChaos pod-failure", "", "fail-pod"),
            new Equivalent("PodChaos container-kill", "container-kill", "kill-container"),
            new Equivalent("NetworkChaos delay", "pod-network-latency", "pod-latency latency"),
            new Equivalent("NetworkChaos loss", "pod-network-loss", "pod-packet-loss packet-loss"),
            new Equivalent(
                    "NetworkChaos partition", "pod-network-partition", "isolate-pod partition partition-one-way"),
            new Equivalent("DNSChaos error", "pod-dns-error", "dns-loss"),
            new Equivalent("StressChaos cpu", "pod-cpu-hog pod-cpu-hog-exec", "stress-container-cpu"),
            new Equivalent("StressChaos memory", "pod-memory-hog pod-memory-hog-exec", "stress-container-memory"),
            new Equivalent("IOChaos latency", "pod-io-stress", "slow-disk stall-disk"),
            new Equivalent("IOChaos fault", "disk-fill", "fill-volume"),
            new Equivalent("TimeChaos", "", "skew-pod-clock"),
            new Equivalent("", "node-cpu-hog", "stress-cpu"),
            new Equivalent("", "node-memory-hog", "stress-memory"),
            new Equivalent("", "node-drain", "drain-node"),
            new Equivalent("", "node-taint", "evict-node"),
            new Equivalent("", "kubelet-service-kill", "stop-kubelet"),
            new Equivalent("AWSChaos ec2-stop", "node-poweroff node-restart", "power-off-node"),
            new Equivalent("Workflow", "", "schedule in-sequence together"),
            new Equivalent("Schedule", "", "repeatedly"));

    private static final Set<String> CLOCK_SKEW = Set.of("clock-skew", FaultCatalog.REMOVED);

    private ForeignNames() {}

    /** One row. Each cell has names that are separated by spaces. */
    public record Equivalent(String chaosMesh, String litmus, String faults) {}

    public static List<Equivalent> rows() {
        return ROWS;
    }

    /** Suggests the faults that stand for a foreign name, or else the closest of the known names. */
    public static String remedy(String name, Collection<String> known) {
        var wanted = FaultCatalog.kind(name);
        var faults = ROWS.stream()
                .filter(row -> words(row.chaosMesh() + " " + row.litmus()).anyMatch(wanted::equalsIgnoreCase)
                        || (CLOCK_SKEW.contains(wanted) && row.chaosMesh().equals("TimeChaos")))
                .flatMap(row -> words(row.faults()))
                .toList();
        return faults.isEmpty() || known.contains(wanted)
                ? Nearest.remedy(name, known)
                : "Did you mean " + String.join(" or ", faults)
                        + "? docs/reference/faults.md maps the names of Chaos Mesh and Litmus.";
    }

    private static Stream<String> words(String cell) {
        return Stream.of(cell.split(" ", -1)).filter(word -> !word.isEmpty());
    }
}
