package aeterna.chaos.workload;

import aeterna.chaos.model.AutoscalerReading.CpuUse;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Computes the request rate that takes a workload over its autoscaler's threshold, and the rate that the host has room for.
 *
 * @param rates the surge's requests per second, by the moment from which they were sent
 */
record SurgeSizing(History history, String workload, NavigableMap<Long, Double> rates) {
    /** A lower utilization, as a multiple of the threshold, could fall below it by chance. */
    private static final double ENOUGH = 1.05;

    /** The utilization to aim for, as such a multiple. A request gets cheaper at a higher rate, so a step tends to fall short. */
    private static final double AIM = 1.25;

    /** The CPUs that stay free while the load rises, so that the new replica can start. */
    private static final double RESERVE = 0.6;

    /** The CPUs that a node failure needs if it includes the failover of a database. */
    private static final double FAILOVER_RESERVE = 1.2;

    /** How long no request must have failed before a client may leave. */
    private static final Duration SERVED_FOR = Duration.ofSeconds(10);

    /** The rate that the latest reading asks for; empty if the load is enough, or if its cost is not known yet. */
    Optional<Double> needed() {
        var seen = readings();
        if (seen.isEmpty() || scaledUp(seen)) {
            return Optional.empty();
        }
        var last = seen.getLast();
        // The lowest rate during the measurement makes a request seem more expensive, so the load never overshoots for
        // that.
        return cpu(last)
                .filter(use -> !lostPod(seen, last.at(), use))
                .filter(use -> utilization(use) > 0 && utilization(use) < ENOUGH * use.threshold())
                .flatMap(use -> Optional.ofNullable(
                                rates.floorEntry(last.at() - use.age().toNanos()))
                        .map(rate -> {
                            var perRequest = (utilization(use) - withoutSurge(seen, use)) / rate.getValue();
                            return rate.getValue() + (AIM * use.threshold() - utilization(use)) / perRequest;
                        }));
    }

    private List<RunEvent.AutoscalerSeen> readings() {
        return history.all(RunEvent.AutoscalerSeen.class)
                .filter(one -> one.workload().equals(workload) && one.reading().isPresent())
                .toList();
    }

    /**
     * Whether the load has had its effect or cannot have it, and leaves the host too little CPU for a failover. Never while requests fail,
     * because a client that leaves would take its outage along.
     *
     * @param limited whether the rate cannot rise any further
     */
    boolean shouldEase(long now, boolean limited) {
        var seen = readings();
        return (scaledUp(seen) ? addedReplicaIsReady(seen) : limited && fallsShort(seen))
                && rateLeaving(FAILOVER_RESERVE) < rates.lastEntry().getValue()
                && history.all(Op.class).allMatch(op -> op.ok() || op.ended() < now - SERVED_FOR.toNanos());
    }

    private static boolean addedReplicaIsReady(List<RunEvent.AutoscalerSeen> seen) {
        return cpu(seen.getLast())
                .filter(use -> use.ready() > initialReplicas(seen))
                .isPresent();
    }

    /** Whether the latest reading, measured entirely at the current rate, is too low to reach the threshold by chance. */
    private boolean fallsShort(List<RunEvent.AutoscalerSeen> seen) {
        var last = seen.getLast();
        return cpu(last)
                .filter(use -> last.at() - use.age().toNanos() >= rates.lastKey() && !lostPod(seen, last.at(), use))
                .filter(use -> ENOUGH * utilization(use) < use.threshold())
                .isPresent();
    }

    /** The metrics lack the requests that a pod served before it failed, which would make a request seem cheap. */
    private static boolean lostPod(List<RunEvent.AutoscalerSeen> seen, long at, CpuUse now) {
        return seen.stream()
                .filter(one -> one.at() >= at - now.age().toNanos())
                .flatMap(one -> cpu(one).stream())
                .anyMatch(earlier -> earlier.ready() > now.ready());
    }

    /** Further replicas lower the utilization, and must not draw more load. */
    private static boolean scaledUp(List<RunEvent.AutoscalerSeen> seen) {
        return seen.stream().anyMatch(one -> one.reading().orElseThrow().desired() > initialReplicas(seen));
    }

    private static int initialReplicas(List<RunEvent.AutoscalerSeen> seen) {
        return seen.get(0).reading().orElseThrow().current();
    }

    /** The first reading may include the previous experiment's load, which would make a request seem free. */
    private double withoutSurge(List<RunEvent.AutoscalerSeen> seen, CpuUse now) {
        var before = cpu(seen.get(0)).map(SurgeSizing::utilization).orElse(0.0);
        return Math.min(before, utilization(now) / 2);
    }

    private static Optional<CpuUse> cpu(RunEvent.AutoscalerSeen seen) {
        return seen.reading().orElseThrow().cpu().filter(CpuUse::hasRequests);
    }

    /** What the autoscaler will count once it accepts the metrics of every Ready pod. */
    private static double utilization(CpuUse use) {
        return 100.0
                * use.usedMillis()
                * Math.max(use.measured(), use.ready())
                / use.measured()
                / use.requestedMillis();
    }

    /** The highest rate to which the load may rise. */
    double affordable() {
        return rateLeaving(RESERVE);
    }

    /**
     * The rate that leaves the reserve even if the surge causes all CPU use of the nodes and the harness. Other programs do not count: a
     * load that is too low proves nothing, while a promise that is kept on a busy host stands. Unlimited if the host is not measured.
     */
    private double rateLeaving(double reserve) {
        var rate = rates.lastEntry();
        var samples = history.all(RunEvent.CpuWaited.class)
                .filter(sample -> sample.host().flatMap(RunEvent.HostLoad::own).isPresent())
                .toList();
        if (samples.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        var cpus = samples.get(0).host().orElseThrow().cpus();
        // All samples at this rate count, or each quiet moment would raise it further.
        var used = samples.stream()
                .filter(sample -> sample.began() >= rate.getKey())
                .mapToDouble(sample -> sample.host().orElseThrow().own().orElseThrow())
                .average()
                .orElse(cpus);
        return rate.getValue() * (cpus - reserve) / used;
    }
}
