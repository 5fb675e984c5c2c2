package aeterna.chaos.observe;

import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Records the connections that still point to the pods of a failed node when the experiment ends. */
public record HalfOpenWatch(Testbed testbed, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        Set<PodStatus> lost = ConcurrentHashMap.newKeySet();
        return new Watch() {
            @Override
            public void beforeFault(BlastRadius hit) {
                // The pods get other addresses when their node boots.
                if (!hit.nodes().isEmpty()) {
                    testbed.cluster().pods().stream()
                            .filter(pod -> hit.nodes().contains(pod.node()))
                            .forEach(lost::add);
                }
            }

            @Override
            public void close() {
                if (!lost.isEmpty()) {
                    var sockets = testbed.sockets(
                            testbed.topology().nodes().stream().map(Node::name).toList());
                    testbed.cluster()
                            .pods()
                            .forEach(pod ->
                                    halfOpen(clock.nanos(), pod, lost, sockets).forEach(recorder::record));
                }
            }
        };
    }

    static List<Diagnostic.HalfOpenConnections> halfOpen(
            long at, PodStatus pod, Set<PodStatus> lost, List<PodSocket> sockets) {
        var accepted = sockets.stream()
                .filter(PodSocket::inbound)
                .map(socket -> List.of(socket.peer(), socket.local()))
                .collect(Collectors.toSet());
        var opened = sockets.stream()
                .filter(socket -> socket.podUid().equals(pod.uid()) && !socket.inbound())
                .toList();
        var unmatched = opened.stream()
                .filter(socket -> !accepted.contains(List.of(socket.local(), socket.peer())))
                .collect(Collectors.groupingBy(PodSocket::peer, TreeMap::new, Collectors.toList()));
        return unmatched.values().stream()
                .flatMap(same -> {
                    var first = same.get(0);
                    var toPort = (int) opened.stream()
                            .filter(socket -> socket.peerPort() == first.peerPort())
                            .count();
                    return lost.stream()
                            .filter(peer -> peer.isAt(first.peer()))
                            .limit(1)
                            .map(peer -> new Diagnostic.HalfOpenConnections(
                                    at, pod.id(), peer.id(), first.peer(), same.size(), toPort - same.size()));
                })
                .toList();
    }
}
