package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Restarts a Deployment, StatefulSet or DaemonSet, as {@code kubectl rollout restart} does. The fault is complete when no pod of the old
 * revision is left.
 */
@API(status = STABLE)
public final class RollOut extends TargetedFault implements OneShotFault {
    private RollOut(Target target) {
        super(target, Capability.POD_PROCESSES);
    }

    /** Restarts the Deployment, StatefulSet or DaemonSet that owns the target pods. */
    public static RollOut of(Target pods) {
        return new RollOut(pods);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var one = onePod(testbed, random);
        if (Set.of("StatefulSet", "DaemonSet").contains(one.controllerKind())) {
            requireRollingUpdate(testbed, one);
        }
        return restartOf(one, testbed);
    }

    PodStatus onePod(Testbed testbed, RandomGenerator random) {
        return TargetResolver.pods(testbed, target, random).get(0);
    }

    /** Gives the workload of that pod a new revision. */
    static PreparedFault restartOf(PodStatus one, Testbed testbed) {
        if (!WorkloadKinds.ALL.contains(one.controllerKind())) {
            throw new Problem(
                    one.id() + " does not belong to a Deployment, StatefulSet or DaemonSet",
                    "Target the pods of a Deployment, StatefulSet or DaemonSet.");
        }
        var victims = testbed.cluster().pods().stream()
                .filter(pod -> pod.namespace().equals(one.namespace())
                        && pod.controller().equals(one.controller())
                        && pod.controllerKind().equals(one.controllerKind()))
                .filter(pod -> !pod.terminating() && !pod.node().isEmpty())
                .toList();
        return new PreparedAct(TargetResolver.onPods(victims, List.of()), () -> sight(testbed, victims), () -> {
            switch (one.controllerKind()) {
                case "StatefulSet" -> testbed.cluster().restartStatefulSet(one.namespace(), one.controller());
                case "DaemonSet" -> testbed.cluster().restartDaemonSet(one.namespace(), one.controller());
                default -> testbed.cluster().restart(one.namespace(), one.controller());
            }
        });
    }

    /** Otherwise some pods keep the old revision by design, and the workload would never be steady again. */
    private static void requireRollingUpdate(Testbed testbed, PodStatus pod) {
        testbed.cluster()
                .manifest("apps/v1", pod.controllerKind(), pod.namespace(), pod.controller())
                .flatMap(set -> set.at("spec", "updateStrategy"))
                .filter(strategy -> strategy.textAt("type").equals(Optional.of("OnDelete"))
                        || strategy.numberAt("rollingUpdate", "partition").orElse(0) > 0)
                .ifPresent(strategy -> {
                    throw new Problem(
                            "the " + pod.controllerKind() + " " + pod.controller()
                                    + " does not replace all its pods by itself: its update"
                                    + " strategy is OnDelete or has a partition",
                            "Kill its pods instead.");
                });
    }

    /** Looks for the old pods' UIDs and processes. */
    private static Observation sight(Testbed testbed, List<PodStatus> victims) {
        var now = victims.stream()
                .map(PodStatus::namespace)
                .distinct()
                .flatMap(namespace -> testbed.cluster().recentPods(namespace, Map.of()).stream())
                .collect(Collectors.toMap(PodStatus::uid, Function.identity()));
        var gone = victims.stream()
                .filter(pod -> !now.containsKey(pod.uid()) || now.get(pod.uid()).terminating())
                .filter(pod -> testbed.podProcesses().count(pod.node(), pod.uid()) == 0)
                .map(PodStatus::id)
                .toList();
        var seen = BlastRadiusCheck.compare(
                TargetResolver.ids(victims),
                gone,
                gone.size() + " of the " + victims.size() + " pods of the old revision are gone");
        return seen.seen() != Observation.Extent.LANDED && revised(testbed, victims.get(0))
                ? new Observation(Observation.Extent.REQUESTED, seen.what())
                : seen;
    }

    /** Whether the workload's controller knows a revision that some of its pods do not have. */
    private static boolean revised(Testbed testbed, PodStatus victim) {
        var rollouts = victim.controllerKind().equals("DaemonSet")
                ? testbed.cluster().daemonSet(victim.namespace(), victim.controller()).stream()
                : testbed.cluster().rollouts(victim.namespace()).stream();
        return rollouts.anyMatch(rollout -> rollout.name().equals(victim.controller())
                && rollout.kind().equals(victim.controllerKind())
                && rollout.observed()
                && rollout.existing() > rollout.updated());
    }

    @Override
    public String toString() {
        return "restart the workload that owns " + target;
    }
}
