package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.RestartWitness;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Kills all processes of one container at once. The pod stays, and the kubelet restarts the container. */
@API(status = STABLE)
public final class KillContainer extends TargetedFault implements OneShotFault {
    private final String container;

    private KillContainer(Target target, String container) {
        super(target, FailureMode.RESTARTED, Capability.POD_PROCESSES);
        this.container = container;
    }

    /**
     * Kills a container in each target pod.
     *
     * @param container the container's name in the pod spec
     */
    public static KillContainer of(Target target, String container) {
        return new KillContainer(target, container);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var all = testbed.cluster().pods();
        var victims = PodsGoneWitness.victims(target.resolve(random).pods(), all, target);
        var targeted = new TreeMap<String, String>();
        var siblings = new TreeMap<String, String>();
        for (var victim : victims) {
            var containers = TargetResolver.containers(testbed, victim);
            targeted.put(victim.id(), TargetResolver.container(victim, containers, container));
            containers.forEach((name, other) -> {
                if (!name.equals(container)) {
                    siblings.put(victim.id() + "/" + name, other);
                }
            });
        }
        var before = new RestartWitness(victims, all);
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of()),
                () -> sight(testbed, targeted, siblings, before),
                () -> victims.forEach(victim ->
                        testbed.podProcesses().killContainer(TargetResolver.place(victim), targeted.get(victim.id()))));
    }

    /** Looks for processes with the old container ID, which changes at each restart. */
    private static Observation sight(
            Testbed testbed, Map<String, String> targeted, Map<String, String> siblings, RestartWitness before) {
        var running = new HashSet<String>();
        testbed.podProcesses()
                .look()
                .values()
                .forEach(node -> running.addAll(node.containers().keySet()));
        var gone = new HashSet<String>();
        for (var containers : List.of(targeted, siblings)) {
            containers.keySet().stream()
                    .filter(name -> !running.contains(containers.get(name)))
                    .forEach(gone::add);
        }
        var evidence = elsewhere(testbed, before, gone);
        return BlastRadiusCheck.compare(
                targeted.keySet(),
                gone,
                "no process of the old container is left in: " + BlastRadiusCheck.some(gone) + evidence);
    }

    /** Adds the restarts of other containers if the API server responds. Only it records them. */
    private static String elsewhere(Testbed testbed, RestartWitness before, Set<String> gone) {
        try {
            gone.addAll(before.elsewhere(testbed.cluster().pods()));
            return "";
        } catch (RuntimeException silent) {
            return "; restarts of other pods could not be checked: " + silent.getMessage();
        }
    }

    @Override
    public String toString() {
        return "kill the container " + container + " of " + target;
    }
}
