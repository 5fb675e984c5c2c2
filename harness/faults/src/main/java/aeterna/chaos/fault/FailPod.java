package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Kills the containers of a pod and keeps them down. The pod keeps its name and address, so connections to it are refused. */
public record FailPod(Target target) implements HeldFault {
    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.POD_PROCESSES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var pods = TargetResolver.pods(testbed, target, random);
        var nodes = testbed.podProcesses().look();
        var victims = new ArrayList<Victim>();
        for (var pod : pods) {
            var node = nodes.get(pod.node());
            var running = TargetResolver.containers(testbed, pod).values().stream()
                    .filter(id -> node.container(id).processes() > 0)
                    .toList();
            var inContainers = running.stream()
                    .mapToInt(id -> node.container(id).processes())
                    .sum();
            victims.add(new Victim(pod, running, node.pod(pod.uid()).processes() - inContainers));
        }
        var tag = Tag.draw(random);
        var places = pods.stream().map(TargetResolver::place).collect(Collectors.toCollection(TreeSet::new));
        return new PreparedAct(
                TargetResolver.onPods(pods, List.of(new Undo.RestorePods(tag), new Undo.ThawPods(places))),
                () -> sight(testbed, victims, tag),
                () -> victims.forEach(victim -> fail(testbed, victim, tag)));
    }

    /**
     * A target before the fault.
     *
     * @param sandbox the number of its processes outside its containers
     */
    private record Victim(PodStatus pod, List<String> containers, int sandbox) {}

    /** The kubelet stops a changed container gracefully. Frozen, it cannot react to that before it is killed. */
    private static void fail(Testbed testbed, Victim victim, String tag) {
        var place = TargetResolver.place(victim.pod());
        victim.containers().forEach(id -> testbed.podProcesses().freeze(place, id, ""));
        testbed.cluster().failPod(victim.pod(), tag);
        victim.containers().forEach(id -> testbed.podProcesses().killContainer(place, id));
    }

    /** A pod without the label that is still down after the rollback is the stack's failure, and no longer the fault. */
    private static Observation sight(Testbed testbed, List<Victim> victims, String tag) {
        var pods = testbed.cluster().pods().stream()
                .filter(pod -> !pod.terminating())
                .toList();
        var nodes = testbed.podProcesses().look();
        var sandboxes =
                victims.stream().collect(Collectors.toMap(victim -> victim.pod().uid(), Victim::sandbox));
        var left = pods.stream().filter(pod -> sandboxes.containsKey(pod.uid())).toList();
        if (left.isEmpty()) {
            return new Observation(Extent.REMEDIED, "the failed pods were replaced");
        }
        var down = TargetResolver.ids(pods.stream()
                .filter(pod -> tag.equals(pod.labels().get(Mark.LABEL)))
                .filter(pod -> nodes.get(pod.node()).pod(pod.uid()).processes() <= sandboxes.getOrDefault(pod.uid(), 1))
                .toList());
        return BlastRadiusCheck.compare(
                TargetResolver.ids(left),
                down,
                "pods without a process in any container: " + BlastRadiusCheck.some(down));
    }

    @Override
    public String toString() {
        return "keep the containers of " + target + " down";
    }
}
