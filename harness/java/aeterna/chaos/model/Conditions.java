package aeterna.chaos.model;

import java.time.Duration;
import java.util.List;

/**
 * What a verdict depends on besides the profile, the topology and the flavours.
 *
 * @param nodeTimers the name of the testbed's node timers, such as {@code tuned}; empty if unknown, as in an existing cluster
 * @param laterDetection how much later Kubernetes' stock timers would mark a silent node as not ready
 * @param laterEviction how much later they would evict its pods, the detection included
 * @param substitutes the parts that are written for this project in place of the originals
 * @param stackFile the file of a custom stack; empty for Aeterna's
 * @param context the kubeconfig context of an existing cluster; empty for a testbed
 */
public record Conditions(
        String nodeTimers,
        Duration laterDetection,
        Duration laterEviction,
        List<String> substitutes,
        String stackFile,
        String context) {
    /** Those of a history of format 1 or 2. */
    public static final Conditions UNKNOWN = new Conditions("", Duration.ZERO, Duration.ZERO, List.of(), "", "");

    public Conditions {
        substitutes = List.copyOf(substitutes);
    }
}
