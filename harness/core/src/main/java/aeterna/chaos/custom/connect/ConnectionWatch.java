package aeterna.chaos.custom.connect;

import aeterna.chaos.attribution.CallGraph;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TrackedConnection;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Records which workloads a fault hits, and which ones the clients reach. It looks before the fault, and again at the end for
 * connections that are opened rarely.
 */
public record ConnectionWatch(
        Testbed testbed, StackObjects objects, StackFile file, ClientPlacement clients, Clock clock)
        implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        return new Watch() {
            private volatile boolean looked;

            @Override
            public void beforeFault(BlastRadius hit) {
                attempt(recorder, () -> {
                    var pods = testbed.cluster().pods();
                    recorder.record(new RunEvent.WorkloadsHit(
                            clock.nanos(),
                            workloads(pods, pod -> hit.pods().contains(pod.id())),
                            workloads(pods, pod -> hit.nodes().contains(pod.node())),
                            hit.nodes().contains(entryNode())));
                    // The later steps of a schedule must not be delayed.
                    if (!looked) {
                        looked = true;
                        look(pods).forEach(recorder::record);
                    }
                });
            }

            @Override
            public void close() {
                if (looked && testbed.disposable()) {
                    attempt(recorder, () -> look(testbed.cluster().pods()).forEach(recorder::record));
                }
            }
        };
    }

    private void attempt(Recorder recorder, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failed) {
            recorder.record(new Entry.Trouble(clock.nanos(), "connections", Words.withCause(failed)));
        }
    }

    /** Clients enter a testbed at its control-plane node. An existing cluster may not show that node. */
    private String entryNode() {
        return testbed.disposable() ? testbed.topology().controlPlane().name() : "";
    }

    /** Those of the pods that the clients' requests reach now. All of them if none is known to be reached. */
    public List<PodStatus> withTraffic(List<PodStatus> candidates) {
        var tracked = candidates.size() > 1 ? testbed.connections() : List.<TrackedConnection>of();
        if (tracked.isEmpty()) {
            return candidates;
        }
        var pods = testbed.cluster().pods();
        var connections = new WorkloadConnections(testbed.cluster(), pods, entryNode());
        var reached =
                new CallGraph(List.of(connections.seen(clock.nanos(), tracked, entered(pods), direct()))).reached();
        var addresses = connections.inUse(tracked, reached);
        var used = candidates.stream()
                .filter(pod -> reached.contains(pod.workload()) && addresses.contains(pod.address()))
                .toList();
        return used.isEmpty() ? candidates : used;
    }

    private List<Entry> look(List<PodStatus> pods) {
        var tracked = testbed.connections();
        if (tracked.isEmpty()) {
            return List.of(new RunEvent.ConnectionsSeen(clock.nanos(), false, entered(pods), Map.of(), List.of()));
        }
        var connections = new WorkloadConnections(testbed.cluster(), pods, entryNode());
        var seen = connections.seen(clock.nanos(), tracked, entered(pods), direct());
        return List.of(
                seen,
                new Diagnostic.PodsUnused(
                        clock.nanos(), connections.unused(tracked, new CallGraph(List.of(seen)).reached())));
    }

    private Set<String> entered(List<PodStatus> pods) {
        return file.clients().stream()
                .flatMap(client ->
                        WorkloadConnections.behind(objects.service(client), client.namespace(objects.namespace()), pods)
                                .stream())
                .collect(Collectors.toSet());
    }

    /** Whether requests that a promise judges come from the entry node. Those of a background load are not measured. */
    private boolean direct() {
        return clients.connectsToPods()
                || !file.userWork().clients().isEmpty()
                || !file.userWork().checks().isEmpty();
    }

    private static Set<String> workloads(List<PodStatus> pods, Predicate<PodStatus> which) {
        return pods.stream().filter(which).map(PodStatus::workload).collect(Collectors.toSet());
    }
}
