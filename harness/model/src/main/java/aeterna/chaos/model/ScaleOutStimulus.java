package aeterna.chaos.model;

import aeterna.chaos.model.AutoscalerReading.CpuUse;
import aeterna.chaos.model.AutoscalerReading.Restraint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The witness of the load that a scale-out needs: an autoscaler's readings from the start of the clients.
 *
 * @param replicas the replicas at the start. One that was not Ready counts too, because the autoscaler wants it without any load
 */
public record ScaleOutStimulus(List<RunEvent.AutoscalerSeen> seen, int replicas, long from) {
    /** Two of the autoscaler's sync periods, so that it has certainly seen the load. */
    private static final Duration NOTICED = Duration.ofSeconds(30);

    /** The load may have fallen in a longer gap between two readings. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(20);

    /** The readings until that moment. The history must have a client. */
    public static ScaleOutStimulus of(History history, String workload, long until) {
        var from = history.first(Entry.ClientBegan.class).orElseThrow().at();
        var seen = history.all(RunEvent.AutoscalerSeen.class)
                .filter(one -> one.workload().equals(workload) && one.at() >= from && one.at() <= until)
                .toList();
        var current = readings(seen).findFirst().map(AutoscalerReading::current).orElse(0);
        var ready = Pods.at(history, from).ready(workload).size();
        return new ScaleOutStimulus(seen, Math.max(current, ready), from);
    }

    /** When a load began that obliged the autoscaler to add a replica within that limit; empty if there was none. */
    public OptionalLong onset(Duration limit) {
        return periods().stream()
                .filter(period -> obliges(period, limit))
                .mapToLong(this::start)
                .findFirst();
    }

    private boolean obliges(List<RunEvent.AutoscalerSeen> period, Duration limit) {
        var last = period.getLast();
        if (last.at() - start(period) >= limit.toNanos()) {
            return true;
        }
        // An autoscaler takes a new replica back when the load falls, however soon it would have been Ready.
        var takenBack = readings(period).anyMatch(this::scaledUp) && !last.equals(seen.getLast());
        var needed = NOTICED.plus(last.reading().orElseThrow().stabilization());
        return !takenBack && length(period).compareTo(needed) >= 0;
    }

    /** A measurement describes the load since its beginning. */
    private long start(List<RunEvent.AutoscalerSeen> period) {
        var first = period.get(0);
        var age = first.reading()
                .flatMap(AutoscalerReading::cpu)
                .filter(use -> use.percent() > use.threshold())
                .map(CpuUse::age);
        return Math.max(from, first.at() - age.orElse(Duration.ZERO).toNanos());
    }

    private static Duration length(List<RunEvent.AutoscalerSeen> period) {
        return Duration.ofNanos(period.getLast().at() - period.get(0).at());
    }

    /** The unbroken sequences of readings above the threshold. */
    private List<List<RunEvent.AutoscalerSeen>> periods() {
        var periods = new ArrayList<List<RunEvent.AutoscalerSeen>>();
        List<RunEvent.AutoscalerSeen> open = List.of();
        for (var one : seen) {
            if (one.reading()
                    .filter(reading -> reading.callsForMoreThan(replicas))
                    .isEmpty()) {
                open = List.of();
                continue;
            }
            if (open.isEmpty() || one.at() - open.getLast().at() > LONGEST_GAP.toNanos()) {
                open = new ArrayList<>();
                periods.add(open);
            }
            open.add(one);
        }
        return periods;
    }

    /** The longest time for which the readings stayed above the threshold; empty if none was above it. */
    public Optional<Duration> longestAbove() {
        return periods().stream().map(ScaleOutStimulus::length).max(Comparator.naturalOrder());
    }

    public Stream<AutoscalerReading> readings() {
        return readings(seen);
    }

    private static Stream<AutoscalerReading> readings(List<RunEvent.AutoscalerSeen> some) {
        return some.stream().flatMap(one -> one.reading().stream());
    }

    /** The readings above the threshold. */
    public List<AutoscalerReading> above() {
        return readings().filter(reading -> reading.callsForMoreThan(replicas)).toList();
    }

    /** The reading with the highest utilization. */
    public Optional<CpuUse> peak() {
        return readings()
                .flatMap(reading -> reading.cpu().stream())
                .filter(CpuUse::hasRequests)
                .max(Comparator.comparingInt(CpuUse::percent));
    }

    /** When the autoscaler first wanted a further replica. */
    public OptionalLong decided() {
        return seen.stream()
                .filter(one -> one.reading().filter(this::scaledUp).isPresent())
                .mapToLong(Entry::at)
                .findFirst();
    }

    private boolean scaledUp(AutoscalerReading reading) {
        return reading.desired() > replicas;
    }

    /** What kept the autoscaler from wanting a further replica in most of the readings above the threshold. */
    public Optional<Restraint> restraint() {
        var above = above();
        return above.stream()
                .filter(reading -> !scaledUp(reading))
                .flatMap(reading -> reading.restraint().stream())
                .collect(Collectors.groupingBy(Restraint::kind))
                .values()
                .stream()
                .filter(same -> 2 * same.size() > above.size())
                .map(same -> same.getLast())
                .findFirst();
    }
}
