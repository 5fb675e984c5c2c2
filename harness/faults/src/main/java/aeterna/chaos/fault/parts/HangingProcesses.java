package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.NodeProcesses;
import aeterna.chaos.cluster.NodeProcesses.ProcessCounts;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Suspends containers, or one program in each. A container that the kubelet has restarted is not suspended again. */
public final class HangingProcesses {
    private final Testbed testbed;
    private final String program;
    private final List<HangingPart> parts;

    /** The parts whose container was gone at the last check. A program that restarts within its container is suspended again. */
    private volatile Set<HangingPart> ended = Set.of();

    /** The processes to suspend in one container. The runtime's {@code id} changes at each restart. */
    private record HangingPart(PodStatus pod, String container, String id) {
        Place place() {
            return TargetResolver.place(pod);
        }

        @Override
        public String toString() {
            return pod.id() + "/" + container;
        }
    }

    private HangingProcesses(Testbed testbed, String program, List<HangingPart> parts) {
        this.testbed = testbed;
        this.program = program;
        this.parts = parts;
    }

    /**
     * Prepares to stop them.
     *
     * @param program its name as {@code ps} shows it; empty for whole containers
     * @throws Problem when one of the pods does not run it
     */
    public static PreparedFault of(Testbed testbed, Target target, RandomGenerator random, String program) {
        var victims = TargetResolver.pods(testbed, target, random);
        TargetResolver.requireWhole(
                testbed, target, victims.stream().map(PodStatus::node).collect(Collectors.toSet()));
        var looks = testbed.podProcesses().look();
        var parts = new ArrayList<HangingPart>();
        for (var victim : victims) {
            var containers = TargetResolver.containers(testbed, victim);
            var hanging = containers.entrySet().stream()
                    .map(container -> new HangingPart(victim, container.getKey(), container.getValue()))
                    .filter(part ->
                            counts(looks.get(victim.node()), part.id(), program).processes() > 0)
                    .toList();
            if (hanging.isEmpty()) {
                var there = new TreeSet<String>();
                containers
                        .values()
                        .forEach(id -> there.addAll(looks.get(victim.node())
                                .programs()
                                .getOrDefault(id, Map.of())
                                .keySet()));
                throw new Problem(
                        victim.id() + " runs no process" + (program.isEmpty() ? "" : " named '" + program + "'"),
                        there.isEmpty()
                                ? "Run the experiment again when the pod is running."
                                : "Its processes are: " + String.join(", ", there) + ".");
            }
            parts.addAll(hanging);
        }
        var places = parts.stream().map(HangingPart::place).collect(Collectors.toCollection(TreeSet::new));
        var processes = new HangingProcesses(testbed, program, List.copyOf(parts));
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of(new Undo.ThawPods(places))),
                processes::look,
                processes::stop,
                processes::stopAgain);
    }

    private static ProcessCounts counts(NodeProcesses node, String container, String program) {
        return program.isEmpty() ? node.container(container) : node.program(container, program);
    }

    private void stop() {
        parts.forEach(this::hold);
    }

    private void hold(HangingPart part) {
        testbed.podProcesses().freeze(part.place(), part.id(), program);
    }

    /** Suspends processes that have started since, such as exec probes. */
    private void stopAgain() {
        parts.stream().filter(part -> !ended.contains(part)).forEach(this::holdAgain);
    }

    /** Tolerates a container that the kubelet has killed since the last check. */
    private void holdAgain(HangingPart part) {
        try {
            hold(part);
        } catch (Problem refused) {
            var node = testbed.podProcesses().look().get(part.pod().node());
            if (counts(node, part.id(), program).processes() > 0) {
                throw refused;
            }
        }
    }

    /** Reads the state of each container's processes from the host kernel. */
    private Observation look() {
        var looks = testbed.podProcesses().look();
        var others = new TreeSet<String>();
        looks.forEach((node, processes) -> processes.containers().keySet().stream()
                .filter(id -> parts.stream().noneMatch(part -> part.id().equals(id)))
                .filter(id -> counts(processes, id, program).frozen())
                .forEach(id -> others.add("the container " + id + " on " + node)));
        var still = 0;
        var gone = new HashSet<HangingPart>();
        var evidence = new ArrayList<String>();
        for (var part : parts) {
            var node = looks.get(part.pod().node());
            var counts = counts(node, part.id(), program);
            still += counts.frozen() ? 1 : 0;
            if (counts.processes() == 0) {
                gone.add(part);
            }
            evidence.add(part + (counts.processes() == 0 ? " was killed" : " has " + counts) + beside(node, part));
            if (!program.isEmpty()
                    && node.container(part.id()).frozen()
                    && !beside(node, part).isEmpty()) {
                others.add("all of " + part);
            }
        }
        ended = gone.stream()
                .filter(part ->
                        looks.get(part.pod().node()).container(part.id()).processes() == 0)
                .collect(Collectors.toUnmodifiableSet());
        var what = String.join("; ", evidence);
        var extent = gone.size() == parts.size()
                ? Extent.REMEDIED
                : still == 0 ? Extent.NOTHING : still + gone.size() == parts.size() ? Extent.LANDED : Extent.PARTLY;
        return others.isEmpty()
                ? new Observation(extent, what)
                : new Observation(
                        Extent.ELSEWHERE,
                        BlastRadiusCheck.some(others) + " affected but not targeted: " + what,
                        extent);
    }

    /** Describes the container's other processes; empty if there are none. */
    private String beside(NodeProcesses node, HangingPart part) {
        var all = node.container(part.id());
        var chosen = counts(node, part.id(), program);
        return all.processes() == chosen.processes()
                ? ""
                : " (" + program + "), and " + (all.processes() - chosen.processes()) + " other processes";
    }
}
