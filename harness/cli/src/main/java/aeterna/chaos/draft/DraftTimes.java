package aeterna.chaos.draft;

import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The times that a whole draft promises.
 *
 * @param limit the recovery time that fits every fault, so that the default faults can be run by name
 * @param slowest the single pod whose node failure needs that time
 */
record DraftTimes(List<DraftTarget> targets, Duration limit, Optional<DraftTarget> slowest) {

    /** Minutes look like a mistake without their reason. */
    Optional<String> reasonFor(String promise) {
        return slowest.filter(_ -> promise.equals("recoveryTime"))
                .map(target -> "Kubernetes needs this long to replace the only pod of " + target.name()
                        + " after a node failure");
    }

    String recoveryTime() {
        return DurationText.written(limit);
    }

    /** It counts from the fault's removal, so only the pods' start matters. */
    String redundancyTime() {
        var probes = targets.stream()
                .mapToLong(target -> DraftLimits.probeDelay(target).toMinutes())
                .max()
                .orElse(0);
        return (3 + probes) + "m";
    }

    /** The comments about node timers. */
    List<String> timers() {
        return List.of(
                "# Kubernetes notices a failed node after about 50s. Enable the next line only if production has faster timers.",
                "# nodeTimers: tuned");
    }
}
