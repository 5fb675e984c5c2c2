package aeterna.chaos.fault;

import aeterna.chaos.cluster.NodeProcesses;
import aeterna.chaos.cluster.NodeProcesses.ProcessCounts;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Suspends the kubelet of nodes. Their pods keep running, but nothing probes, starts or stops them, and the nodes become NotReady. */
public record StopKubelet(Target target) implements HeldFault {
    private static final int LOOKS = 3;

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.KUBELET, Capability.POD_PROCESSES);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var nodes = TargetResolver.nodes(testbed, target, random);
        return new PreparedAct(
                new Injected(TargetResolver.hit(testbed, nodes), List.of(new Undo.ResumeKubelet(nodes))),
                () -> sight(testbed, nodes),
                () -> testbed.machines().suspendKubelet(nodes, true));
    }

    private static Observation sight(Testbed testbed, Set<String> nodes) {
        var stopped = new TreeSet<>(stopped(testbed));
        // A daemon that waits for a busy disk also looks stopped, but not several times in a row.
        for (int look = 1; look < LOOKS && !stopped.isEmpty(); look++) {
            stopped.retainAll(stopped(testbed));
        }
        return BlastRadiusCheck.compare(
                nodes,
                stopped,
                "running nodes with a stopped process outside their pods: " + BlastRadiusCheck.some(stopped));
    }

    private static List<String> stopped(Testbed testbed) {
        return testbed.podProcesses().look().entrySet().stream()
                .filter(node -> hasStoppedDaemon(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean hasStoppedDaemon(NodeProcesses node) {
        return !node.all().frozen()
                && node.all().held()
                        > node.pods().values().stream()
                                .mapToInt(ProcessCounts::held)
                                .sum();
    }

    @Override
    public String toString() {
        return "stop the kubelet of " + target;
    }
}
