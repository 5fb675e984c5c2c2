package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The periods in which the load generator stalled, detected by requests that were sent late. */
final class Stalls {
    private final List<long[]> intervals = new ArrayList<>();

    /** The stalled time before each interval, and last the total. */
    private long[] before;

    private Stalls() {}

    /** The stalls of one process. They affect all of its clients. */
    static Stalls seenBy(Map<Client, List<Op>> opsOf, String process) {
        var late = new ArrayList<long[]>();
        opsOf.forEach((client, ops) -> ops.stream()
                .filter(op -> client.process().equals(process) && client.late(op))
                .forEach(op -> late.add(new long[] {op.scheduled(), op.sent()})));
        late.sort(Comparator.comparingLong(interval -> interval[0]));
        var stalls = new Stalls();
        for (var interval : late) {
            var last = stalls.intervals.isEmpty() ? null : stalls.intervals.get(stalls.intervals.size() - 1);
            if (last != null && interval[0] <= last[1]) {
                last[1] = Math.max(last[1], interval[1]);
            } else {
                stalls.intervals.add(interval);
            }
        }
        stalls.before = new long[stalls.intervals.size() + 1];
        for (var i = 0; i < stalls.intervals.size(); i++) {
            stalls.before[i + 1] = stalls.before[i]
                    + stalls.intervals.get(i)[1]
                    - stalls.intervals.get(i)[0];
        }
        return stalls;
    }

    /** The time at which that many nanoseconds have passed since {@code from}, excluding stalls. */
    long after(long from, long nanos) {
        var moment = from + nanos;
        for (var i = endedBy(from);
                i < intervals.size() && Math.max(from, intervals.get(i)[0]) < moment;
                i++) {
            moment += intervals.get(i)[1] - Math.max(from, intervals.get(i)[0]);
        }
        return moment;
    }

    /** How many nanoseconds of an interval were stalled. */
    long within(long from, long to) {
        return intervals.isEmpty() ? 0 : Math.max(0, until(to) - until(from));
    }

    private long until(long moment) {
        var ended = endedBy(moment);
        return before[ended]
                + (ended < intervals.size() ? Math.max(0, moment - intervals.get(ended)[0]) : 0);
    }

    /** How many stalls are over at that moment. */
    private int endedBy(long moment) {
        var found = Collections.binarySearch(
                intervals, new long[] {moment, moment}, Comparator.comparingLong(stall -> stall[1]));
        return found >= 0 ? found + 1 : -found - 1;
    }
}
