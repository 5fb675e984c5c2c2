package aeterna.chaos.observe;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Saves the cluster's events, logs and node status to the experiment's evidence directory. */
public final class ClusterEvidence {
    /** Enough for a run of some minutes. */
    private static final int LOG_LINES = 2000;

    private ClusterEvidence() {}

    /** All that the testbed gives access to. */
    public static List<Evidence> of(Testbed testbed, String namespace) {
        var cluster = testbed.cluster();
        var evidence = new ArrayList<>(List.of(
                Evidence.named("cluster events", folder -> events(cluster, namespace, folder)),
                Evidence.named("pod logs", folder -> logs(cluster, namespace, folder)),
                Evidence.named("node status", folder -> nodes(cluster, folder))));
        if (testbed.hasMachines()) {
            evidence.add(Evidence.named("node container status", folder -> machines(testbed.machines(), folder)));
        }
        return evidence;
    }

    private static void events(Cluster cluster, String namespace, Path folder) throws Exception {
        Files.write(
                folder.resolve("events.txt"),
                cluster.events(namespace).stream().map(ClusterEvent::toString).toList());
    }

    private static void logs(Cluster cluster, String namespace, Path folder) throws Exception {
        var logs = Files.createDirectories(folder.resolve("logs"));
        var pods = cluster.pods().stream()
                .filter(pod -> pod.namespace().equals(namespace))
                .toList();
        Files.write(
                folder.resolve("pods.txt"),
                pods.stream()
                        .map(pod -> pod.name() + " on " + pod.node() + ": " + pod.phase()
                                + (pod.ready() ? ", ready" : ", not ready") + (pod.terminating() ? ", terminating" : "")
                                + ", " + pod.restarts() + " restarts, uid " + pod.uid()
                                + (pod.notReadyReason().isEmpty() ? "" : ", " + pod.notReadyReason()))
                        .toList());
        // In parallel, because each pod needs several requests. The clients have stopped, so the load affects no
        // measurement.
        pods.parallelStream().forEach(pod -> log(cluster, pod, logs));
    }

    private static void log(Cluster cluster, PodStatus pod, Path folder) {
        try {
            Files.writeString(
                    folder.resolve(pod.name() + ".log"), cluster.log(pod.namespace(), pod.name(), false, LOG_LINES));
            // Only for restarted pods, or the number of requests would double.
            var previous = pod.restarts() == 0 ? "" : cluster.log(pod.namespace(), pod.name(), true, LOG_LINES);
            if (!previous.isBlank()) {
                Files.writeString(folder.resolve(pod.name() + ".previous.log"), previous);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void nodes(Cluster cluster, Path folder) throws Exception {
        Files.write(
                folder.resolve("nodes.txt"),
                cluster.nodes().stream()
                        .map(node -> node.name() + " " + node.address()
                                + (node.ready() ? " ready" : " not ready: " + node.reason()) + ", uid " + node.uid()
                                + ", " + node.labels())
                        .toList());
    }

    private static void machines(Machines machines, Path folder) throws Exception {
        Files.write(
                folder.resolve("machines.txt"),
                machines.all().stream()
                        .map(machine -> machine.node() + " " + machine.address() + " " + machine.power() + " "
                                + machine.network())
                        .toList());
    }
}
