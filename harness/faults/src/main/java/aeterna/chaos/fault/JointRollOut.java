package aeterna.chaos.fault;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.CombinedWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Restarts several workloads at once, as one release does, and completes their {@linkplain HeldRollout held rollouts}. */
public record JointRollOut(List<RollOut> rollOuts) implements OneShotFault {
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    @Override
    public Set<Capability> requires() {
        return rollOuts.get(0).requires();
    }

    @Override
    public Duration injectionTime(Testbed testbed) {
        return LONGEST;
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var pods = rollOuts.stream().map(fault -> fault.onePod(testbed, random)).toList();
        var parts = pods.stream()
                .map(pod -> new CombinedWitness.CombinedPart(RollOut.restartOf(pod, testbed), false))
                .toList();
        var held = pods.stream().map(pod -> asItRuns(pod, testbed.cluster())).toList();
        var witness = new CombinedWitness(parts);
        return new PreparedAct(witness.planned(), witness, time -> {
            for (var part : parts) {
                part.aimed().inject(time);
            }
            time.until(
                    LONGEST,
                    INTERVAL,
                    () -> held.stream().flatMap(one -> one.advance().stream()).toList(),
                    List::isEmpty);
        });
    }

    /** The stack is steady, so a pod that is not Ready now is a standby. */
    private static HeldRollout asItRuns(PodStatus one, Cluster cluster) {
        var pods = cluster.pods(one.namespace(), Map.of()).stream()
                .filter(pod -> pod.owner().equals(one.owner()))
                .toList();
        var ready = (int) pods.stream().filter(PodStatus::ready).count();
        return new HeldRollout(
                cluster,
                new ObjectId("apps/v1", one.controllerKind(), one.namespace(), one.controller()),
                ready < pods.size() ? Optional.of(ready) : Optional.empty());
    }

    @Override
    public String toString() {
        return rollOuts.stream().map(RollOut::toString).collect(Collectors.joining(", and at the same time "));
    }
}
