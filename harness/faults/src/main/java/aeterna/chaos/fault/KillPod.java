package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Kills a pod. A graceful kill deletes it, so its preStop hooks and its termination grace period apply. An abrupt kill sends SIGKILL to
 * all its processes and then deletes the Pod object.
 *
 * <p>Deleting the object with a grace period of zero is not abrupt: the kubelet still runs hooks and sends SIGTERM first, and a database
 * would hand over cleanly.
 */
@API(status = STABLE)
public final class KillPod implements OneShotFault {
    private final Target target;
    private final FailureMode failureMode;

    private KillPod(Target target, FailureMode failureMode) {
        this.target = target;
        this.failureMode = failureMode;
    }

    /** Selects the pods to kill. Continue with {@link How#gracefully()} or {@link How#abruptly()}. */
    public static How of(Target target) {
        return new How(target);
    }

    /** The choice between a graceful and an abrupt kill. */
    public record How(Target target) {
        /** Deletes the pod, as {@code kubectl delete pod} or an eviction does. */
        public KillPod gracefully() {
            return new KillPod(target, FailureMode.ANNOUNCED);
        }

        /** Kills the pod's processes without warning, as a crash or the OOM killer does. */
        public KillPod abruptly() {
            return new KillPod(target, FailureMode.ABRUPT);
        }
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return failureMode == FailureMode.ABRUPT ? Set.of(Capability.POD_KILL) : Set.of();
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Floor> floor() {
        return target.floor(failureMode);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var hit = target.resolve(random).pods();
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(hit, all, target);
        var witness = new PodsGoneWitness(testbed, victims, all);
        return new PreparedAct(TargetResolver.onPods(victims, List.of()), witness, time -> {
            for (var victim : victims) {
                if (failureMode == FailureMode.ABRUPT) {
                    testbed.killPod(victim, time);
                } else {
                    testbed.cluster().deletePod(victim.namespace(), victim.name(), victim.uid(), Optional.empty());
                }
            }
        });
    }

    @Override
    public String toString() {
        return "kill " + target + (failureMode == FailureMode.ABRUPT ? " abruptly" : " gracefully");
    }
}
