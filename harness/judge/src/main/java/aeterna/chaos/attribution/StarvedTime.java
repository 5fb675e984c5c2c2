package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.FormatRule;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.lang3.ObjectUtils;

/**
 * The wall-clock time from the fault on in which the recovery waited for a CPU: the measured wait of the {@link RecoveringTasks},
 * or the machine's steal time.
 */
public final class StarvedTime {

    /** A shorter wait within one sample is no stall, however quiet the host usually is. */
    private static final Duration SHORTEST_STALL = Duration.ofMillis(250);

    private final IntervalIndex<Interval> intervals;

    /** The median wait in a sample. */
    private final Duration usual;

    private StarvedTime(Collection<Interval> intervals) {
        this.intervals = new IntervalIndex<>(intervals, Interval::began, Interval::ended);
        var waits = intervals.stream().map(Interval::missing).sorted().toList();
        usual = waits.isEmpty() ? Duration.ZERO : Quantile.UPPER.of(waits, 0.5);
    }

    /** An interval and the CPU wait in it, which is capped at its length. */
    record Interval(long began, long ended, Duration missing) {
        Interval {
            missing = ObjectUtils.min(missing, Duration.ofNanos(ended - began));
        }

        Interval longer(Interval other) {
            return missing.compareTo(other.missing) >= 0 ? this : other;
        }
    }

    /** The waiting in that history; none if no fault was injected. */
    public static StarvedTime of(History history) {
        var act = history.injection();
        if (act.isEmpty()) {
            return new StarvedTime(List.of());
        }
        var stolen =
                history.all(Entry.Stolen.class).map(entry -> new Interval(entry.began(), entry.at(), entry.stolen()));
        var waited = measured(history) ? waited(history, act.get()) : saturated(history);
        // A task's wait already includes steal time, so take the larger of the two instead of their sum.
        var byBeginning = new TreeMap<Long, Interval>();
        Stream.concat(waited, stolen)
                .filter(interval -> interval.ended() > act.get().at() && interval.ended() > interval.began())
                .forEach(interval -> byBeginning.merge(interval.began(), interval, Interval::longer));
        return new StarvedTime(byBeginning.values());
    }

    /** The time in which a Ready pod of the stack waited for the host. */
    public static StarvedTime ofReadyPods(History history) {
        var ready = new HashMap<String, Boolean>();
        var intervals = new ArrayList<Interval>();
        for (var entry : history.entries()) {
            if (entry instanceof Entry.PodSeen pod) {
                ready.put(pod.uid(), pod.ready() && !pod.gone());
            } else if (entry instanceof RunEvent.CpuWaited waited
                    && waited.host().isPresent()) {
                waited.pods().entrySet().stream()
                        .filter(pod -> ready.getOrDefault(pod.getKey(), false))
                        .map(Map.Entry::getValue)
                        .max(Duration::compareTo)
                        .ifPresent(longest -> intervals.add(new Interval(waited.began(), waited.at(), longest)));
            }
        }
        return new StarvedTime(intervals);
    }

    /** Whether the history has measured waiting, as opposed to utilisation. */
    public static boolean measured(History history) {
        return FormatRule.MEASURED_CPU_WAITS.appliesTo(history);
    }

    /** Whether the measured waiting excludes what the pods of a node caused themselves. */
    public static boolean causedByHost(History history) {
        return measured(history)
                && history.all(RunEvent.CpuWaited.class)
                        .allMatch(waited -> waited.host().isPresent());
    }

    private static Stream<Interval> waited(History history, Entry.Injecting act) {
        var tasks = new RecoveringTasks(history, act, causedByHost(history));
        return history.all(RunEvent.CpuWaited.class)
                .map(entry -> new Interval(entry.began(), entry.at(), tasks.longestWait(entry)));
    }

    private static Stream<Interval> saturated(History history) {
        return history.all(Entry.Saturated.class)
                .map(entry -> new Interval(entry.began(), entry.at(), Duration.ofNanos(entry.at() - entry.began())));
    }

    /** Whether nothing was sampled. */
    public boolean isEmpty() {
        return intervals.isEmpty();
    }

    /** The CPU wait between two times. A partly overlapping interval is prorated. */
    public Duration between(long from, long to) {
        return intervals
                .touching(from, to)
                .map(interval -> {
                    var common = Math.min(interval.ended(), to) - Math.max(interval.began(), from);
                    var share = (double) Math.max(0, common) / (interval.ended() - interval.began());
                    return Duration.ofNanos((long) (share * interval.missing().toNanos()));
                })
                .reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * As {@link #between}, for a gap in service that a stall of the host may have caused. Prorating would hide a stall that is shorter than
     * its sample, so the excess of a sample with more than twice the usual wait counts in full.
     */
    public Duration inGap(long from, long to) {
        var stalls = intervals
                .touching(from, to)
                .map(Interval::missing)
                .filter(wait -> wait.compareTo(SHORTEST_STALL) >= 0 && wait.compareTo(usual.multipliedBy(2)) > 0)
                .map(wait -> wait.minus(usual))
                .reduce(Duration.ZERO, Duration::plus);
        return ObjectUtils.max(between(from, to), ObjectUtils.min(stalls, Duration.ofNanos(to - from)));
    }
}
