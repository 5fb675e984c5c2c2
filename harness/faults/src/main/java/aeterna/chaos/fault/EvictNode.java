package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.Evictions;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Evicts the pods of a node without cordoning it, so there is nothing to roll back. The harness's own pods, and pods that would not be
 * recreated on another node, stay.
 */
@API(status = STABLE)
public final class EvictNode extends TargetedFault implements OneShotFault {
    private final Duration deadline;

    private EvictNode(Target target, Duration deadline) {
        super(target, FailureMode.DRAINED);
        this.deadline = deadline;
    }

    /** Evicts the pods of a node, of a zone's nodes, or of the nodes of pods. Gives up after the timeout. */
    public static EvictNode of(Target nodes, Duration timeout) {
        return new EvictNode(nodes, timeout);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(
                all.stream()
                        .filter(pod -> nodes.contains(pod.node()) && pod.isReschedulable() && !pod.terminating())
                        .filter(pod -> !pod.labels().containsKey(Mark.RUN))
                        .map(PodStatus::id)
                        .collect(Collectors.toSet()),
                all,
                target);
        var uids = victims.stream().map(PodStatus::uid).toList();
        var evictions = new Evictions(
                testbed,
                () -> testbed.cluster().podsOn(nodes).stream()
                        .filter(pod -> uids.contains(pod.uid()))
                        .toList());

        return new PreparedAct(
                TargetResolver.onPods(victims, List.of()), new PodsGoneWitness(testbed, victims, all), time -> {
                    evictions.requirePossible();
                    evictions.carryOut(this, deadline, time);
                });
    }

    @Override
    public String toString() {
        return "evict the pods of " + target + " within " + Words.of(deadline);
    }
}
