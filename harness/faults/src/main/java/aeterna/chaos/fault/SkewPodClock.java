package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Shifts the wall clock of a pod's processes, including those that start during the fault. Monotonic clocks are not changed.
 *
 * @param offset negative for a clock that is behind
 */
public record SkewPodClock(Target target, Duration offset) implements HeldFault {
    private static final Duration SMALLEST = Duration.ofMillis(10);
    private static final Duration LARGEST = Duration.ofDays(3650);

    /** The error of the witness's measurement. */
    private static final Duration ACCURACY = Duration.ofMillis(2);

    public SkewPodClock {
        if (offset.abs().compareTo(SMALLEST) < 0 || offset.abs().compareTo(LARGEST) > 0) {
            throw new IllegalArgumentException(
                    "the offset of a clock must be from 10 ms to 3650 days, ahead or behind");
        }
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.POD_PROCESSES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var victims = TargetResolver.pods(testbed, target, random);
        var places = victims.stream().map(TargetResolver::place).toList();
        PreparedAct.Act skew = () -> places.forEach(pod -> testbed.clocks().skew(pod, offset));
        var skewed = new ConcurrentHashMap<Place, Set<Integer>>();
        return new PreparedAct(
                TargetResolver.onPods(
                        victims,
                        places.stream().<Undo>map(Undo.RestoreClock::new).toList()),
                () -> sight(testbed, victims, skewed),
                skew,
                skew);
    }

    /** Remembers each pod's skewed processes in {@code skewedBefore}. A pod that has lost all of them has restarted, or is gone. */
    private Observation sight(Testbed testbed, List<PodStatus> victims, Map<Place, Set<Integer>> skewedBefore) {
        var clocks = new HashMap<>(
                testbed.clocks().look(victims.stream().map(PodStatus::node).toList()));
        var aimedAt = new ArrayList<String>();
        var seen = new ArrayList<String>();
        var evidence = new ArrayList<String>();
        for (var victim : victims) {
            var place = TargetResolver.place(victim);
            var processes = Objects.requireNonNullElse(clocks.remove(place), Map.<Integer, Duration>of());
            var skewed = skewed(processes);
            if (!skewed.isEmpty()) {
                skewedBefore.put(place, skewed);
                seen.add(victim.id());
            }
            if (!skewedBefore.containsKey(place)
                    || !Collections.disjoint(skewedBefore.get(place), processes.keySet())) {
                aimedAt.add(victim.id());
            }
            evidence.add(skewed.size() + " of " + processes.size() + " processes of " + victim.id());
        }
        clocks.forEach((other, processes) -> {
            if (!skewed(processes).isEmpty()) {
                seen.add(other.toString());
            }
        });
        var what = "the clock is " + inWords() + " in " + String.join(", ", evidence);
        return aimedAt.isEmpty()
                ? new Observation(Extent.REMEDIED, "the skewed processes have ended: " + what)
                : BlastRadiusCheck.compare(aimedAt, seen, what);
    }

    private Set<Integer> skewed(Map<Integer, Duration> processes) {
        return processes.keySet().stream()
                .filter(pid -> processes.get(pid).minus(offset).abs().compareTo(ACCURACY) <= 0)
                .collect(Collectors.toSet());
    }

    private String inWords() {
        return Words.of(offset.abs()) + (offset.isNegative() ? " behind" : " ahead");
    }

    @Override
    public String toString() {
        return "skew the clock of " + target + ": " + inWords();
    }
}
