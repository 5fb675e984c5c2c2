package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.floor.LostZone;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Zone;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Builds targets by location, such as the node of the primary or the zone with the most replicas. A target is resolved just before the
 * injection. The same seed on the same testbed gives the same choice.
 *
 * @param testbed the testbed whose nodes and zones are meant
 */
@API(status = STABLE)
public record Targets(@API(status = INTERNAL) Testbed testbed) {
    /** The targets of that testbed. */
    @API(status = INTERNAL)
    public static Targets on(Testbed testbed) {
        return new Targets(testbed);
    }

    /** A zone, by name or by position: see {@link aeterna.chaos.model.Topology#zone}. */
    public Target zone(String name) {
        var zone = testbed.topology().zone(name).name();
        return new Where(zone, Optional.empty(), (pods, random) -> {
            TargetResolver.nodesIn(testbed, zone);
            return BlastRadius.of(List.of(), List.of(), List.of(zone));
        }) {
            @Override
            public Optional<Floor> floor(FailureMode failureMode) {
                var timers = new EffectiveNodeTimers(testbed.cluster()).read();
                return Optional.of(LostZone.after(failureMode, timers).least());
            }
        };
    }

    /** As {@link #zone(String)}. The minimum recovery time also covers each of {@code residents} that has a pod in the zone. */
    public Target zone(String name, Target... residents) {
        var zone = zone(name);
        return new Where(zone.toString(), Optional.empty(), (pods, random) -> zone.resolve(random)) {
            @Override
            public Optional<Floor> floor(FailureMode failureMode) {
                // Roles and named zones do not depend on the seed.
                var random = new SplittableRandom(0);
                var zones = zone.resolve(random).zones();
                var there = Stream.of(residents)
                        .filter(who -> zoneOf(who).resolve(random).zones().containsAll(zones));
                return Stream.concat(Stream.of(zone), there)
                        .flatMap(lost -> lost.floor(failureMode).stream())
                        .max(Comparator.comparing(Floor::total));
            }
        };
    }

    /** A worker node, by name. */
    public Target node(String name) {
        return new Where(
                name,
                Optional.empty(),
                (pods, random) -> BlastRadius.of(
                        List.of(), List.of(testbed.topology().node(name).name()), List.of()));
    }

    /** A randomly chosen worker node. */
    public Target anyWorker() {
        return new Where("a worker node", Optional.empty(), (pods, random) -> {
            var workers = testbed.topology().workers();
            return BlastRadius.of(
                    List.of(),
                    List.of(workers.get(random.nextInt(workers.size())).name()),
                    List.of());
        });
    }

    /** The nodes that run the target pods. */
    public Target nodeOf(Target who) {
        return new Where(
                "the node of " + who,
                Optional.of(who),
                (pods, random) -> BlastRadius.of(
                        List.of(), pods.stream().map(PodStatus::node).toList(), List.of()));
    }

    /** The zones that run the target pods. */
    public Target zoneOf(Target who) {
        return new Where(
                "the zone of " + who,
                Optional.of(who),
                (pods, random) -> BlastRadius.of(
                        List.of(),
                        List.of(),
                        pods.stream().map(this::zoneOf).distinct().toList()));
    }

    /** The zone that runs the most target pods. A tie is broken at random. */
    public Target majorityZoneOf(Target who) {
        return new Where("the majority zone of " + who, Optional.of(who), (pods, random) -> {
            var counts = new TreeMap<String, Integer>();
            pods.forEach(pod -> counts.merge(zoneOf(pod), 1, Integer::sum));
            var most = counts.values().stream().max(Comparator.naturalOrder()).orElseThrow();
            var zones = counts.entrySet().stream()
                    .filter(zone -> zone.getValue().equals(most))
                    .map(Map.Entry::getKey)
                    .toList();
            return BlastRadius.of(List.of(), List.of(), List.of(zones.get(random.nextInt(zones.size()))));
        });
    }

    /** The target pods that run in the given zone. */
    public Target in(String zone, Target who) {
        return new Where(who + " in " + zone, Optional.of(who), (pods, random) -> {
            var there = pods.stream().filter(pod -> zoneOf(pod).equals(zone)).toList();
            if (there.isEmpty()) {
                throw new Problem(
                        "the target '" + who + "' has no pod in " + zone,
                        "Its pods are in "
                                + BlastRadiusCheck.some(
                                        pods.stream().map(this::zoneOf).toList()) + ".");
            }
            return BlastRadius.of(TargetResolver.ids(there), List.of(), List.of());
        });
    }

    /** One randomly chosen target pod. */
    public Target oneOf(Target who) {
        return new Where("one of " + who, Optional.of(who), (pods, random) -> {
            var chosen = pods.get(random.nextInt(pods.size()));
            return BlastRadius.of(List.of(chosen.id()), List.of(), List.of());
        });
    }

    private String zoneOf(PodStatus pod) {
        return testbed.topology()
                .node(pod.node())
                .zone()
                .map(Zone::name)
                .orElseThrow(() -> new Problem(
                        pod.id() + " runs on " + pod.node() + ", which has no zone label", "Target its node instead."));
    }

    private class Where implements Target {
        private final String words;
        private final Optional<Target> who;
        private final BiFunction<List<PodStatus>, RandomGenerator, BlastRadius> where;

        Where(String words, Optional<Target> who, BiFunction<List<PodStatus>, RandomGenerator, BlastRadius> where) {
            this.words = words;
            this.who = who;
            this.where = where;
        }

        @Override
        public BlastRadius resolve(RandomGenerator random) {
            var pods = who.map(target -> TargetResolver.pods(testbed, target, random)).orElse(List.of()).stream()
                    .sorted(Comparator.comparing(PodStatus::id))
                    .toList();
            return where.apply(pods, random);
        }

        @Override
        public Optional<Floor> floor(FailureMode failureMode) {
            return who.flatMap(target -> target.floor(failureMode));
        }

        @Override
        public String toString() {
            return words;
        }
    }
}
