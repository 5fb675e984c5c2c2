package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Deletes a pod's PersistentVolumeClaims and kills the pod. Its controller recreates it with empty volumes. */
@API(status = STABLE)
public final class LoseVolume extends TargetedFault implements OneShotFault {
    private LoseVolume(Target target) {
        super(target, FailureMode.ABRUPT, Capability.POD_PROCESSES);
    }

    /** Deletes the volumes of the target pods. */
    public static LoseVolume of(Target target) {
        return new LoseVolume(target);
    }

    private record Claim(String namespace, String name, String uid) {}

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(target.resolve(random).pods(), all, target);
        var targeted = new ArrayList<Claim>();
        victims.forEach(victim -> targeted.addAll(claims(testbed, victim)));
        for (var victim : victims) {
            if (claims(testbed, victim).isEmpty()) {
                throw new Problem(victim.id() + " has no PersistentVolumeClaim", "Target a pod that has one.");
            }
        }
        var spared = new TreeMap<String, Claim>();
        all.stream()
                .filter(pod -> victims.stream().anyMatch(victim -> pod.owner().equals(victim.owner())))
                .filter(pod -> !victims.contains(pod))
                .forEach(pod -> claims(testbed, pod).forEach(claim -> spared.put(claim.name(), claim)));
        var gone = new PodsGoneWitness(testbed, victims, all);
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of()),
                () -> sight(testbed, targeted, List.copyOf(spared.values()), gone.look()),
                () -> lose(testbed, victims, targeted));
    }

    private static List<Claim> claims(Testbed testbed, PodStatus pod) {
        return testbed.cluster().parts(pod.namespace(), pod.name()).stream()
                .flatMap(parts -> parts.claims().values().stream())
                .flatMap(name -> testbed.cluster().claimUid(pod.namespace(), name).stream()
                        .map(uid -> new Claim(pod.namespace(), name, uid)))
                .toList();
    }

    /** Deletes the claims first, so that they are gone before the pod is recreated. */
    private static void lose(Testbed testbed, List<PodStatus> victims, List<Claim> targeted) {
        for (var claim : targeted) {
            testbed.cluster().deleteClaim(claim.namespace(), claim.name(), claim.uid());
        }
        for (var victim : victims) {
            testbed.podProcesses().kill(victim.node(), victim.uid());
            testbed.cluster().deletePod(victim.namespace(), victim.name(), victim.uid(), Optional.of(Duration.ZERO));
        }
    }

    /** Checks that the claims' UIDs are gone, as well as the pods. */
    private static Observation sight(Testbed testbed, List<Claim> targeted, List<Claim> spared, Observation pods) {
        var lost = new ArrayList<String>();
        for (var claims : List.of(targeted, spared)) {
            for (var claim : claims) {
                if (!testbed.cluster().claimUid(claim.namespace(), claim.name()).equals(Optional.of(claim.uid()))) {
                    lost.add(claim.name());
                }
            }
        }
        var volumes = BlastRadiusCheck.compare(
                targeted.stream().map(Claim::name).toList(),
                lost,
                "deleted PersistentVolumeClaims: " + BlastRadiusCheck.some(lost));
        var words = volumes.what() + "; " + pods.what();
        var ofTargets = volumes.ofTargets() == pods.ofTargets() ? volumes.ofTargets() : Extent.PARTLY;
        if (volumes.seen() == Extent.ELSEWHERE || pods.seen() == Extent.ELSEWHERE) {
            return new Observation(Extent.ELSEWHERE, words, ofTargets);
        }
        return new Observation(ofTargets, words);
    }

    @Override
    public String toString() {
        return "delete the volumes of " + target;
    }
}
