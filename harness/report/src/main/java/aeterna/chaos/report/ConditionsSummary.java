package aeterna.chaos.report;

import aeterna.chaos.model.History;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.TestedRelease;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.apache.commons.lang3.StringUtils;

/**
 * The conditions of one verdict in {@code summary.json}; what is unknown or does not apply is null.
 *
 * @param stockDetectionAddsMs how much later stock timers would mark a silent node as not ready
 * @param stockEvictionAddsMs how much later they would evict its pods
 * @param notes what qualifies this verdict: tuned timers if nodes were hit, and the clients' caveats
 */
public record ConditionsSummary(
        String nodeTimers,
        Long stockDetectionAddsMs,
        Long stockEvictionAddsMs,
        SortedMap<String, String> flavours,
        Map<String, String> images,
        List<String> substitutes,
        List<String> adaptations,
        List<String> deployed,
        List<String> leftOut,
        String stackFile,
        String context,
        List<String> notes,
        HostSpeedSummary host,
        TestedRelease release,
        int ratePercent,
        int fittedPercent) {
    /** The speed of the testbed's machine. */
    public record HostSpeedSummary(int cpus, Double freeCpus, long benchmarkMs) {
        static HostSpeedSummary of(HostSpeed speed) {
            return new HostSpeedSummary(speed.cpus(), speed.freeCpus().orElse(null), speed.benchmarkMs());
        }
    }

    static ConditionsSummary of(History history) {
        var setting = history.began().setting();
        var conditions = setting.conditions();
        var known = !conditions.nodeTimers().isEmpty();
        return new ConditionsSummary(
                StringUtils.defaultIfEmpty(conditions.nodeTimers(), null),
                known ? conditions.laterDetection().toMillis() : null,
                known ? conditions.laterEviction().toMillis() : null,
                setting.flavours(),
                conditions.images(),
                conditions.substitutes(),
                conditions.adaptations(),
                conditions.deployed(),
                conditions.leftOut(),
                StringUtils.defaultIfEmpty(conditions.stackFile(), null),
                StringUtils.defaultIfEmpty(conditions.context(), null),
                VerdictConditions.notes(history),
                conditions.host().map(HostSpeedSummary::of).orElse(null),
                conditions.release().product().isEmpty() ? null : conditions.release(),
                conditions.ratePercent(),
                conditions.fittedPercent());
    }
}
