package aeterna.chaos.check.cluster;

import aeterna.chaos.check.data.SafetyPromise;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Detects split brain from acknowledged writes. Two writes have a known order only if one was sent after the other was
 * acknowledged. There were two primaries if each of two instances accepted a write after the other, or if an older timeline
 * accepted one after a newer timeline.
 *
 * @param endpoint the endpoint of the writes; empty if all writes go to one database
 */
public record NeverTwoPrimaries(String endpoint) implements SafetyPromise {
    @Override
    public String id() {
        return endpoint.isEmpty() ? "singlePrimary" : "singlePrimary." + endpoint;
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        var origins = history.origins();
        var requests = Ledger.writes(history)
                .filter(op -> endpoint.isEmpty() || origins.apply(op.client()).belongsTo(endpoint))
                .toList();
        var identified = requests.stream()
                .filter(op -> op.acknowledged() && !op.instance().isEmpty() && op.timeline() > 0)
                .toList();
        var later = requests.stream()
                .filter(op -> op.sent() > act.orElse(Long.MAX_VALUE))
                .toList();
        // If writes were tried and none succeeded, no second primary acknowledged any.
        var silent = !identified.isEmpty() && !later.isEmpty() && later.stream().noneMatch(Op::ok);
        if (!silent && (act.isEmpty() || identified.stream().noneMatch(op -> op.sent() > act.getAsLong()))) {
            return Finding.of(this, Verdict.VOID, "no acknowledgement after the fault names its instance and timeline");
        }
        var primaries = Primary.of(identified);
        for (var one : primaries) {
            for (var other : primaries) {
                var overlap = one.overlap(other);
                if (overlap > 0) {
                    return Finding.of(
                                    this,
                                    Verdict.BROKEN,
                                    Duration.ofNanos(overlap),
                                    one + " and " + other + " both acknowledged writes for at least "
                                            + Words.of(Duration.ofNanos(overlap)))
                            .withReason(Reason.SPLIT_BRAIN);
                }
            }
        }
        return Finding.of(
                this,
                Verdict.HELD,
                (primaries.size() == 1 ? "only " : "one primary at a time: ")
                        + primaries.stream().map(Primary::toString).collect(Collectors.joining(", ")));
    }

    /** An instance on a timeline, from its first acknowledgement until its last acknowledged write was sent. */
    private record Primary(String instance, int timeline, long firstEnded, long lastSent) {
        static List<Primary> of(Collection<Op> acknowledgements) {
            return acknowledgements.stream()
                    .collect(Collectors.groupingBy(op -> List.of(op.instance(), op.timeline())))
                    .values()
                    .stream()
                    .map(ops -> new Primary(
                            ops.get(0).instance(),
                            ops.get(0).timeline(),
                            ops.stream().mapToLong(Op::ended).min().orElseThrow(),
                            ops.stream().mapToLong(Op::sent).max().orElseThrow()))
                    .sorted(Comparator.comparingLong(Primary::firstEnded))
                    .toList();
        }

        /** The proven overlap of the two primaries, in nanoseconds; 0 if there is none. */
        long overlap(Primary newer) {
            if (instance.equals(newer.instance) && timeline == newer.timeline) {
                return 0;
            }
            if (timeline < newer.timeline) {
                return Math.max(0, lastSent - newer.firstEnded);
            }
            var sameTimeline = timeline == newer.timeline;
            var eachAfterTheOther = lastSent > newer.firstEnded && newer.lastSent > firstEnded;
            return sameTimeline && eachAfterTheOther
                    ? Math.min(lastSent, newer.lastSent) - Math.max(firstEnded, newer.firstEnded)
                    : 0;
        }

        @Override
        public String toString() {
            return instance + " (timeline " + timeline + ")";
        }
    }

    @Override
    public String toString() {
        return "never two primaries" + (endpoint.isEmpty() ? "" : " behind " + endpoint);
    }
}
