package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The periods in which the load generator stalled, detected by requests that were sent late. */
final class Stalls {
    private final long[] starts;
    private final long[] ends;

    /** The stalled time before each stall, and last the total. */
    private final long[] before;

    private Stalls(List<long[]> intervals) {
        starts = intervals.stream().mapToLong(interval -> interval[0]).toArray();
        ends = intervals.stream().mapToLong(interval -> interval[1]).toArray();
        before = new long[starts.length + 1];
        for (var i = 0; i < starts.length; i++) {
            before[i + 1] = before[i] + ends[i] - starts[i];
        }
    }

    /** The stalls of one process. They affect all of its clients. */
    static Stalls seenBy(Map<Client, List<Op>> opsOf, String process) {
        var late = new ArrayList<long[]>();
        opsOf.forEach((client, ops) -> ops.stream()
                .filter(op -> client.process().equals(process) && client.late(op))
                .forEach(op -> late.add(new long[] {op.scheduled(), op.sent()})));
        late.sort(Comparator.comparingLong(interval -> interval[0]));
        var merged = new ArrayList<long[]>();
        for (var interval : late) {
            var last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && interval[0] <= last[1]) {
                last[1] = Math.max(last[1], interval[1]);
            } else {
                merged.add(interval);
            }
        }
        return new Stalls(merged);
    }

    /** The time at which that many nanoseconds have passed since {@code from}, excluding stalls. */
    long after(long from, long nanos) {
        var moment = from + nanos;
        for (var i = endedBy(from); i < starts.length && Math.max(from, starts[i]) < moment; i++) {
            moment += ends[i] - Math.max(from, starts[i]);
        }
        return moment;
    }

    /** How many nanoseconds of an interval were stalled. */
    long within(long from, long to) {
        var next = endedBy(from);
        // This is asked for every request, and few of them meet a stall.
        if (next == starts.length || to <= starts[next]) {
            return 0;
        }
        return Math.max(0, until(to) - until(from));
    }

    private long until(long moment) {
        var ended = endedBy(moment);
        return before[ended] + (ended < starts.length ? Math.max(0, moment - starts[ended]) : 0);
    }

    /** How many stalls are over at that moment. */
    private int endedBy(long moment) {
        var found = Arrays.binarySearch(ends, moment);
        return found >= 0 ? found + 1 : -found - 1;
    }
}
