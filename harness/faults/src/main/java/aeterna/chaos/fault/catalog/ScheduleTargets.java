package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.StepTargets;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Resolves the targets of a schedule's steps during one run, and remembers the picks for steps with {@code sameTarget}. */
final class ScheduleTargets implements StepTargets {
    private final Schedule schedule;
    private final Testbed testbed;
    private final long seed;

    /** The pods that each step's first target picked, by the step's index. */
    private final Map<Integer, List<PodStatus>> picked = new ConcurrentHashMap<>();

    ScheduleTargets(Schedule schedule, Testbed testbed, long seed) {
        this.schedule = schedule;
        this.testbed = testbed;
        this.seed = seed;
    }

    @Override
    public PreparedFault prepare(int index) {
        var fault = schedule.steps().get(index).fault();
        // Not seeded by the index, so that a step keeps its picks when a different step is deleted.
        var repeats = schedule.steps().subList(0, index).stream()
                .filter(step -> step.fault().equals(fault))
                .count();
        var random = new SplittableRandom(31 * (31 * seed + fault.toString().hashCode()) + repeats);
        return new FaultBuilder(spec -> target(index, spec), schedule.builder().changes())
                .build(fault)
                .prepare(testbed, random);
    }

    @Override
    public Set<String> pickedLeader(int index) {
        return Set.copyOf(TargetResolver.ids(picked.getOrDefault(index, List.of())));
    }

    @Override
    public Set<String> pods(TargetSpec role) {
        return schedule.builder()
                .targets()
                .apply(role)
                .resolve(new SplittableRandom(seed))
                .pods();
    }

    private Target target(int index, TargetSpec spec) {
        var step = schedule.steps().get(index);
        var earlier = step.sameTarget() ? earlierPick(index) : Optional.<List<PodStatus>>empty();
        if (!spec.equals(step.fault().targets().get(0))) {
            // The pod that led earlier may be a follower now. It must be cut off from the new leader too.
            var formerLeader = earlier.isPresent() && step.fault().is("partition-leader");
            return schedule.builder().targets().apply(formerLeader ? spec.as(TargetRole.MEMBERS) : spec);
        }
        var usual = schedule.builder().targets().apply(spec);
        if (earlier.isPresent()) {
            picked.put(index, earlier.get());
            return new NetworkSide.Resolved(usual, at(spec.level(), earlier.get()));
        }
        var awaited = spec.role() == TargetRole.LEADER
                && schedule.steps().stream()
                        .anyMatch(any -> any.events().findAny().isPresent());
        if (!awaited
                && schedule.steps().stream()
                        .skip(index + 1L)
                        .noneMatch(later -> later.sameTarget() && later.hasRoleOf(step))) {
            return usual;
        }
        return new Target() {
            @Override
            public BlastRadius resolve(RandomGenerator random) {
                var hit = usual.resolve(random);
                picked.put(index, pods(spec, hit, random));
                return hit;
            }

            @Override
            public String toString() {
                return usual.toString();
            }
        };
    }

    private Optional<List<PodStatus>> earlierPick(int index) {
        return IntStream.iterate(index - 1, earlier -> earlier >= 0, earlier -> earlier - 1)
                .filter(earlier ->
                        schedule.steps().get(index).hasRoleOf(schedule.steps().get(earlier)))
                .mapToObj(earlier -> Optional.ofNullable(picked.get(earlier))
                        .orElseThrow(() -> new Problem(
                                "step " + (earlier + 1) + " picked no target", "Run the experiment again.")))
                .findFirst();
    }

    /** The pods that were picked, or the pods with that role on the nodes or in the zones that were picked. */
    private List<PodStatus> pods(TargetSpec spec, BlastRadius hit, RandomGenerator random) {
        var ids = spec.level() == TargetLevel.POD
                ? hit.pods()
                : schedule.builder()
                        .targets()
                        .apply(spec.as(spec.role()))
                        .resolve(random)
                        .pods();
        return testbed.cluster().pods().stream()
                .filter(pod -> ids.contains(pod.id()))
                .filter(pod -> spec.level() == TargetLevel.POD
                        || hit.nodes().contains(pod.node())
                        || zone(pod).anyMatch(name -> hit.zones().contains(name)))
                .toList();
    }

    private BlastRadius at(TargetLevel level, List<PodStatus> pods) {
        return switch (level) {
            case POD -> BlastRadius.of(TargetResolver.ids(pods), List.of(), List.of());
            case NODE ->
                BlastRadius.of(List.of(), pods.stream().map(PodStatus::node).toList(), List.of());
            case ZONE ->
                BlastRadius.of(
                        List.of(), List.of(), pods.stream().flatMap(this::zone).toList());
        };
    }

    private Stream<String> zone(PodStatus pod) {
        return testbed.topology().node(pod.node()).zone().map(Zone::name).stream();
    }
}
