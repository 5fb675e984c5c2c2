package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.ToLongFunction;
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
        var lostData = facts.history.lostData();
        var order = Comparator.comparing((Logged one) -> !precededExit(one))
                .thenComparing(one ->
                        lostData && !Diagnostic.LogLine.changesData(one.line().text()))
                .thenComparing(Logged::line, Diagnostic.LogLine.MOST_TELLING_FIRST);
        return workloads.stream()
                .flatMap(workload -> {
                    var shapes = new HashSet<String>();
                    return workload.pods().stream()
                            .flatMap(pod -> facts.log(pod).map(line -> new Logged(pod, line)))
                            .filter(one -> period.touches(
                                    one.line().first() - Facts.BLUR, one.line().last() + Facts.BLUR))
                            .filter(one -> lostData ? bearsOnLoss(one) : !isRoutine(one) || precededExit(one))
                            .sorted(order)
                            .filter(one -> shapes.add(Diagnostic.LogLine.shape(
                                    Diagnostic.LogLine.message(one.line().text()))))
                            .limit(LINES_OF_WORKLOAD);
                })
                .sorted(order)
                .limit(LINES)
                .map(one -> name(one.pod())
                        + (one.line().count() > 1 ? ", " + one.line().count() + " times" : "") + ": "
                        + one.line().text())
                .toList();
    }

    /** The errors of an outage do not say why data is gone. Other errors can, such as those of a record that cannot be read. */
    private boolean bearsOnLoss(Logged one) {
        var text = one.line().text();
        return Diagnostic.LogLine.changesData(text)
                || (!Diagnostic.LogLine.reportsOutage(text) && (Diagnostic.LogLine.alarms(text) || precededExit(one)));
    }

    /** The last error and the last line of a container that exited say why it did, however often its peers complain. */
    private boolean precededExit(Logged one) {
        return precededExit(one, Diagnostic.LogLine::first) || precededExit(one, Diagnostic.LogLine::last);
    }

    private boolean precededExit(Logged one, ToLongFunction<Diagnostic.LogLine> when) {
        var at = when.applyAsLong(one.line());
        var alarms = Diagnostic.LogLine.alarms(one.line().text());
        return one.pod().exits().stream()
                        .anyMatch(exit -> Math.abs(exit - at) < Facts.BLUR
                                && (alarms || (at < exit && !one.pod().wasKilledAt(exit))))
                && facts.log(one.pod())
                        .filter(other -> !alarms || Diagnostic.LogLine.alarms(other.text()))
                        .mapToLong(when)
                        .noneMatch(other -> other > at && other < at + (alarms ? Facts.BLUR : Spans.SECOND / 2));
    }

    /** A harmless line of a start. The last one before a long silence shows what the pod waited for. */
    private boolean isRoutine(Logged one) {
        var at = one.line().first();
        var pod = one.pod();
        var began = Stream.concat(Stream.of(pod.created()).filter(any -> pod.isNew()), pod.restarts().stream())
                .filter(start -> start - Facts.BLUR <= at)
                .reduce((earlier, later) -> later);
        if (began.isEmpty()
                || one.line().count() > 1 + pod.restarts().size()
                || Diagnostic.LogLine.alarms(one.line().text())) {
            return false;
        }
        var ready = pod.ready().since(began.get()).start();
        var next = facts.log(pod)
                .mapToLong(Diagnostic.LogLine::first)
                .filter(other -> other > at)
                .reduce(ready > at ? ready : Spans.NEVER, Math::min);
        var silent = next - at > 2 * Facts.BLUR && (ready > at + 2 * Facts.BLUR || next < period.end() + Facts.BLUR);
        return at < ready + Facts.BLUR && !silent;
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
                .mapToLong(
                        one -> one.pods().getOrDefault(pod.uid(), Duration.ZERO).toNanos())
                .sum();
        return Stream.of(name(pod) + ": its CPU limit held it back for " + Spans.seconds(nanos))
                .filter(any -> nanos > Math.max(Spans.SECOND, THROTTLED_SHARE * period.length()));
    }

    private String name(PodLife pod) {
        return pod.namespace().equals(facts.namespace) ? pod.name() : pod.id();
    }
}
