package aeterna.chaos.check;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Estimates the history of an experiment on a host with enough CPUs. Any checker can judge it, so no promise needs its own rule for
 * starvation. The estimate can only turn BROKEN into VOID, and is never stored.
 */
public final class UnstarvedHistory {
    /** An outage that begins this soon after an injection is due to the fault. */
    private static final long ONSET = Duration.ofSeconds(2).toNanos();

    private final History history;
    private final StarvedTime starvedTime;
    private final List<FaultEvent> events;
    private final long window;

    public UnstarvedHistory(History history, StarvedTime starvedTime) {
        this.history = history;
        this.starvedTime = starvedTime;
        events = FaultEvent.of(history);
        window = history.began().judging().window().toNanos();
    }

    /** An outage, and when it would have ended. */
    private record ShortenedOutage(Outage outage, long end) {
        boolean includes(Op op) {
            return op.ended() > outage.from() && op.scheduled() < outage.to();
        }
    }

    /** @param ended whether an outage is known to have ended; the others stay as they are */
    public History estimate(Predicate<Outage> ended) {
        var outages = new HashMap<String, List<ShortenedOutage>>();
        Outages.of(history)
                .forEach((client, each) -> outages.put(
                        client.name(),
                        each.stream()
                                .map(outage ->
                                        new ShortenedOutage(outage, ended.test(outage) ? end(outage) : outage.to()))
                                .toList()));
        var entries = new ArrayList<Entry>();
        for (var entry : history.entries()) {
            if (entry instanceof Op op) {
                entries.add(unstarved(op, outages));
            } else if (!starvedProbe(entry)) {
                entries.add(entry);
            }
        }
        return new History(entries);
    }

    private long end(Outage outage) {
        var dueToFault = events.stream()
                .anyMatch(event -> !event.removal() && outage.from() < event.at() + ONSET && event.at() < outage.to());
        var removal = events.stream()
                .filter(FaultEvent::removal)
                .mapToLong(FaultEvent::at)
                .filter(at -> outage.from() < (dueToFault ? at : at - window) && at - window < outage.to())
                .max();
        if (removal.isPresent()) {
            // It may have lasted for as long as the fault on any host.
            return outage.to() - starved(removal.getAsLong() + ONSET, outage.to());
        }
        var starved = Attribution.of(history, outage)
                .map(split -> split.starved().toNanos())
                .orElseGet(() -> starved(outage.from(), outage.to()));
        var rest = outage.to() - outage.from() - starved;
        // Starvation does not only lengthen outages. It also causes short ones, when requests run into timeouts.
        return !dueToFault && rest <= Math.min(starved, window) ? Long.MIN_VALUE : outage.to() - starved;
    }

    private Op unstarved(Op op, Map<String, List<ShortenedOutage>> outages) {
        var during = outages.getOrDefault(op.client(), List.of()).stream()
                .filter(outage -> outage.includes(op))
                .toList();
        if (during.isEmpty()) {
            return op.ok() ? answered(op, op.ended() - starved(op.sent(), op.ended())) : op;
        }
        var end = during.stream().mapToLong(ShortenedOutage::end).max().orElseThrow();
        return op.ok() || op.scheduled() >= end ? answered(op, Math.min(op.ended(), Math.max(op.sent(), end))) : op;
    }

    private static Op answered(Op op, long at) {
        return new Op(
                op.client(),
                op.kind(),
                op.connection(),
                op.scheduled(),
                op.sent(),
                at,
                Op.Outcome.OK,
                op.key(),
                "",
                op.instance(),
                op.timeline());
    }

    /** Whether a running pod or a recovered stack failed a probe after mostly waiting for the host, and passed a later one. */
    private boolean starvedProbe(Entry entry) {
        if (entry instanceof Entry.PodSeen pod && !pod.ready() && !pod.gone() && mostlyStarvedBefore(pod.at())) {
            var hit = history.injection().orElseThrow().planned().hit();
            var ready = history.all(Entry.PodSeen.class)
                    .filter(same -> same.ready() && same.uid().equals(pod.uid()) && same.restarts() == pod.restarts())
                    .mapToLong(Entry::at)
                    .summaryStatistics();
            return ready.getMin() < pod.at()
                    && pod.at() < ready.getMax()
                    && !hit.pods().contains(pod.pod())
                    && !hit.nodes().contains(pod.node());
        }
        return entry instanceof Entry.Looked check
                && !check.steady()
                && history.first(Entry.Redundant.class)
                        .filter(recovered -> recovered.at() < check.began())
                        .isPresent()
                && history.last(Entry.Looked.class).orElseThrow().steady()
                && mostlyStarvedBefore(check.at());
    }

    private boolean mostlyStarvedBefore(long moment) {
        return 2 * starved(moment - window, moment) >= window;
    }

    private long starved(long from, long to) {
        return starvedTime.between(from, to).toNanos();
    }
}
