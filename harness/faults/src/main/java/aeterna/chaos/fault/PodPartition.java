package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PodLinks;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * Drops all packets between two sets of pods. Every other connection stays open, so clients and the API server still reach both sides. A
 * pod that the stack replaces during the fault passes its side on to its replacement.
 */
public final class PodPartition implements HeldFault {
    /** The smallest group that has a minority, or a bridge. */
    private static final int SMALLEST_GROUP = 3;

    private final String words;
    private final BiFunction<Testbed, RandomGenerator, PodLinks.PodSides> sides;

    private PodPartition(String words, BiFunction<Testbed, RandomGenerator, PodLinks.PodSides> sides) {
        this.words = words;
        this.sides = sides;
    }

    /** A pod that both targets select belongs to the first side. */
    public static PodPartition between(Target one, Target other) {
        return of("partition " + one + " from " + other, one, other, false);
    }

    /** Drops the packets in one direction only. */
    public static PodPartition from(Target sender, Target receiver) {
        return of("drop the packets from " + sender + " to " + receiver, sender, receiver, true);
    }

    private static PodPartition of(String words, Target one, Target other, boolean oneWay) {
        return new PodPartition(words, (testbed, random) -> {
            var first = NetworkSide.of(testbed, one, random).pods();
            var firstIds = TargetResolver.ids(first);
            var second = NetworkSide.of(testbed, other, random).pods().stream()
                    .filter(pod -> !firstIds.contains(pod.id()))
                    .toList();
            if (second.isEmpty()) {
                throw new Problem("no pod is left for the side '" + other + "'", "Choose two different sides.");
            }
            return new PodLinks.PodSides(first, second, List.of(), oneWay);
        });
    }

    /** Splits a group into its largest minority and the rest. */
    public static PodPartition minority(Target group, Optional<Target> leader, boolean leaderInMajority) {
        var words = "partition " + group + " into a minority and a majority"
                + leader.map(any -> ", with the leader in the " + (leaderInMajority ? "majority" : "minority"))
                        .orElse("");
        return new PodPartition(words, (testbed, random) -> {
            var pods = ordered(testbed, group, leader, leaderInMajority, random);
            var minority = (pods.size() - 1) / 2;
            return new PodLinks.PodSides(pods.subList(0, minority), pods.subList(minority, pods.size()), List.of());
        });
    }

    /** Splits a group into two halves, and one pod that still reaches both. */
    public static PodPartition bridge(Target group, Optional<Target> leader, boolean leaderIsBridge) {
        var words = "partition " + group + " into two halves and a bridge"
                + leader.map(any -> leaderIsBridge ? ", which is the leader" : ", which is a follower")
                        .orElse("");
        return new PodPartition(words, (testbed, random) -> {
            var pods = ordered(testbed, group, leader, leaderIsBridge, random);
            var last = pods.size() - 1;
            return new PodLinks.PodSides(
                    pods.subList(0, last / 2), pods.subList(last / 2, last), List.of(pods.get(last)));
        });
    }

    /** The group in random order, with its leader first or last. */
    private static List<PodStatus> ordered(
            Testbed testbed, Target group, Optional<Target> leader, boolean leaderLast, RandomGenerator random) {
        var left = new ArrayList<>(NetworkSide.of(testbed, group, random).pods());
        if (left.size() < SMALLEST_GROUP) {
            throw new Problem(
                    "this partition needs at least " + SMALLEST_GROUP + " pods, and " + group + " are " + left.size(),
                    "Add replicas, or use the fault partition.");
        }
        var leading = leader.map(target -> TargetResolver.pods(testbed, target, random))
                .orElse(List.of());
        left.removeIf(pod -> TargetResolver.ids(leading).contains(pod.id()));
        var pods = new ArrayList<PodStatus>();
        while (!left.isEmpty()) {
            pods.add(left.remove(random.nextInt(left.size())));
        }
        pods.addAll(leaderLast ? pods.size() : 0, leading);
        return pods;
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.TRAFFIC);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var links = PodLinks.between(testbed, sides.apply(testbed, random), Tag.draw(random));
        return new PreparedAct(links.planned(), links::lookAtCut, links::cut, () -> links.followCut(pod -> true));
    }

    @Override
    public String toString() {
        return words;
    }
}
