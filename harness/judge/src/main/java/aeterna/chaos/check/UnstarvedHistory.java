package aeterna.chaos.check;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.IntervalIndex;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.model.AbsentReads;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /**
     * An outage, and when it would have ended.
     *
     * @param holds whether it answered waiting requests in the end, so that an earlier end would have saved those that timed out
     */
    private record ShortenedOutage(Outage outage, long end, boolean holds) {
        boolean includes(Op op) {
            return op.ended() > outage.from() && op.scheduled() < outage.to();
        }
    }

    /**
     * The history without the measured waiting.
     *
     * @param ended whether an outage is known to have ended; the others are not shortened
     */
    public History estimate(Predicate<Outage> ended) {
        var outages = new HashMap<String, List<Outage>>();
        Outages.of(history).forEach((client, each) -> outages.put(client.name(), each));
        var shortened = new HashMap<String, IntervalIndex<ShortenedOutage>>();
        for (var requests : Outages.each(history)) {
            var name = requests.client().name();
            var unbroken = new IntervalIndex<>(requests.unbroken(), Outage::from, Outage::to);
            var own = outages.get(name).stream()
                    .map(outage -> new ShortenedOutage(outage, end(outage, unbroken, ended), holds(outage, requests)))
                    .toList();
            shortened.put(
                    name,
                    new IntervalIndex<>(
                            own,
                            each -> each.outage().from(),
                            each -> each.outage().to()));
        }
        var acknowledged =
                history.all(Op.class).filter(Op::acknowledged).collect(Collectors.toMap(Op::key, Op::ended, Math::min));
        var entries = new ArrayList<Entry>();
        var absent = AbsentReads.of(history);
        for (var entry : history.entries()) {
            if (entry instanceof Op op) {
                var during = Stream.ofNullable(shortened.get(op.client()))
                        .flatMap(own -> own.touching(op.scheduled(), op.ended()))
                        .filter(outage -> outage.includes(op))
                        .toList();
                entries.add(unstarved(absent.judged(op), during));
            } else if (entry instanceof LedgerEvent.Delivered got) {
                entries.add(unstarved(got, Math.min(got.at(), acknowledged.getOrDefault(got.key(), got.at()))));
            } else if (!starvedProbe(entry)) {
                entries.add(entry);
            }
        }
        return new History(entries);
    }

    private static boolean holds(Outage outage, Outages requests) {
        var deadline = requests.client().deadline().toNanos();
        return requests.due(outage.from(), outage.to()).stream()
                .anyMatch(op -> op.ok() && requests.latency(op) > deadline / 2);
    }

    /** Starvation lengthens the outage of a fault. It also causes outages of its own, after the client was served again. */
    private long end(Outage outage, IntervalIndex<Outage> unbroken, Predicate<Outage> ended) {
        var gaps = unbroken.touching(outage.from(), outage.to())
                .filter(gap -> gap.from() >= outage.from() && gap.to() <= outage.to())
                .toList();
        var ofFault = gaps.stream().filter(this::beganWithFault).reduce((earlier, later) -> later);
        var later = gaps.subList(ofFault.map(gap -> gaps.indexOf(gap) + 1).orElse(0), gaps.size());
        if (causedByHost(later) && later.stream().noneMatch(this::endedByRemoval)) {
            return ofFault.map(this::shortenedEnd).orElse(Long.MIN_VALUE);
        }
        return ended.test(outage) ? shortenedEnd(outage) : outage.to();
    }

    private boolean beganWithFault(Outage outage) {
        return events.stream()
                .anyMatch(event -> !event.removal() && outage.from() < event.at() + ONSET && event.at() < outage.to());
    }

    /** A gap that lasted a whole window and ended with the fault is the fault's, however busy the host was. */
    private boolean endedByRemoval(Outage gap) {
        return !gap.open()
                && events.stream()
                        .filter(FaultEvent::removal)
                        .mapToLong(FaultEvent::at)
                        .anyMatch(at -> gap.from() + window <= at
                                && at - ONSET < gap.to()
                                && gap.to() - starved(at, Math.max(at, gap.to())) < at + window);
    }

    /** Whether these gaps in service were mostly waiting, and none has a long rest. */
    private boolean causedByHost(List<Outage> gaps) {
        var waited = 0L;
        var rest = 0L;
        for (var gap : gaps) {
            var starved = starvedTime.inGap(gap.from(), gap.to()).toNanos();
            var unexplained = gap.to() - gap.from() - starved;
            if (unexplained > Math.max(window, starved / 2)) {
                return false;
            }
            waited += starved;
            rest += unexplained;
        }
        return waited > rest;
    }

    private long shortenedEnd(Outage outage) {
        var removal = events.stream()
                .filter(FaultEvent::removal)
                .mapToLong(FaultEvent::at)
                .filter(at -> outage.from() < at && at - window < outage.to())
                .max();
        if (removal.isPresent()) {
            // It may have lasted for as long as the fault on any host.
            return outage.to() - starved(removal.getAsLong() + ONSET, outage.to());
        }
        return outage.to()
                - Attribution.of(history, outage, starvedTime)
                        .map(split -> split.starved().toNanos())
                        .orElseGet(() -> starved(outage.from(), outage.to()));
    }

    /** @param outages those that include the request */
    private Op unstarved(Op op, List<ShortenedOutage> outages) {
        var latest = outages.stream().mapToLong(ShortenedOutage::end).max();
        if (latest.isEmpty()) {
            return op.ok() ? answered(op, op.ended() - starved(op.sent(), op.ended())) : op;
        }
        var end = latest.getAsLong();
        var waiting = op.ended() > end && outages.stream().anyMatch(ShortenedOutage::holds);
        return op.ok() || op.scheduled() >= end || waiting
                ? answered(op, Math.min(op.ended(), Math.max(op.sent(), end)))
                : op;
    }

    private Entry unstarved(LedgerEvent.Delivered got, long acknowledged) {
        return new LedgerEvent.Delivered(
                got.at() - starved(acknowledged, got.at()),
                got.endpoint(),
                got.key(),
                got.partition(),
                got.offset(),
                got.redelivered(),
                got.draining());
    }

    static Op answered(Op op, long at) {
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

    /** Whether a pod was briefly unready, or a recovered stack failed a health check, after mostly waiting for the host. */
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
                && mostlyStarvedBefore(check.at());
    }

    private boolean mostlyStarvedBefore(long moment) {
        return 2 * starved(moment - window, moment) >= window;
    }

    private long starved(long from, long to) {
        return starvedTime.between(from, to).toNanos();
    }
}
