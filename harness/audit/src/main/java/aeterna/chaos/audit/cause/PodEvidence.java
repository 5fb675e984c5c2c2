package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the pods of some workloads did in a period. It is shown whether or not a rule decides.
 */
record PodEvidence(Facts facts, List<PodSet> workloads, Spans period) {
    private static final int LINES = 6;
    private static final int LINES_OF_WORKLOAD = 3;

    /** A shorter time is usual while a container starts. */
    private static final double THROTTLED_SHARE = 0.25;

    private record Logged(PodLife pod, Diagnostic.LogLine line) {}

    /** The most telling new lines. The pods of a workload usually repeat each other. */
    List<String> logLines() {
        var order = Comparator.comparing(Logged::line, Diagnostic.LogLine.MOST_TELLING_FIRST);
        return workloads.stream()
                .flatMap(workload -> {
                    var shapes = new HashSet<String>();
                    return workload.pods().stream()
                            .flatMap(pod -> facts.log(pod).map(line -> new Logged(pod, line)))
                            .filter(one -> period.touches(
                                    one.line().first() - Facts.BLUR, one.line().last() + Facts.BLUR))
                            .sorted(order)
                            .filter(one -> shapes.add(
                                    Diagnostic.LogLine.shape(one.line().text())))
                            .limit(LINES_OF_WORKLOAD);
                })
                .sorted(order)
                .limit(LINES)
                .map(one -> name(one.pod())
                        + (one.line().count() > 1 ? ", " + one.line().count() + " times" : "") + ": "
                        + one.line().text())
                .toList();
    }

    /** The limits that the pods ran into, for one pod of each workload. */
    List<String> limits() {
        return workloads.stream()
                .flatMap(workload -> Stream.concat(
                        workload.pods().stream().flatMap(this::outOfMemory).limit(1),
                        workload.pods().stream().flatMap(this::throttled).limit(1)))
                .toList();
    }

    private Stream<String> outOfMemory(PodLife pod) {
        return pod.exits().stream()
                .flatMap(at -> pod.exitAt(at).stream())
                .filter(exit -> exit.reason().equals("OOMKilled"))
                .map(exit -> name(pod) + ": container " + exit.container() + " ran out of memory");
    }

    private Stream<String> throttled(PodLife pod) {
        var nanos = facts.history
                .all(Diagnostic.CpuThrottled.class)
                .filter(one -> period.touches(one.at() - Spans.SECOND, one.at()))
                .mapToLong(one -> one.pods()
                        .getOrDefault(pod.seen().get(0).uid(), Duration.ZERO)
                        .toNanos())
                .sum();
        return Stream.of(name(pod) + ": its CPU limit held it back for " + Spans.seconds(nanos))
                .filter(any -> nanos > Math.max(Spans.SECOND, THROTTLED_SHARE * period.length()));
    }

    private String name(PodLife pod) {
        return pod.namespace().equals(facts.namespace) ? pod.name() : pod.id();
    }
}
