package aeterna.chaos.draft;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.testbed.NodeTimers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The times that a whole draft promises.
 *
 * @param limit the recovery time that fits every fault, so that the default faults can be run by name
 */
record DraftTimes(List<DraftTarget> targets, ManifestModel stack, Duration limit) {

    /** Waits end after five minutes unless the file sets a timeout. */
    private static final Duration WITHOUT_TIMEOUT = Duration.ofMinutes(4);

    String recoveryTime() {
        return DraftExperiment.text(limit);
    }

    /** It counts from the fault's removal, so only the pods' start matters. */
    String redundancyTime() {
        var probes = targets.stream()
                .mapToLong(target -> DraftLimits.probeDelay(target).toMinutes())
                .max()
                .orElse(0);
        return (3 + probes) + "m";
    }

    /** The comments about node timers. Stock timers would replace a running default testbed, and make each node fault take minutes. */
    List<String> timers() {
        var stock = DraftFaults.longest(
                targets, new DraftLimits(stack, new NodeTimers("stock", Map.of(), Map.of(), Map.of())), true);
        return List.of(
                "# The testbed has tuned node timers, and results say so. Managed clusters take about 50s to notice a failed node.",
                "# To test with their timers, enable the next line"
                        + (stock.equals(limit) ? "" : " and set recoveryTime to " + DraftExperiment.text(stock))
                        + (stock.compareTo(WITHOUT_TIMEOUT) > 0
                                ? " and observation.timeout to " + (stock.toMinutes() + 3) + "m."
                                : "."),
                "# nodeTimers: stock");
    }
}
