package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Which pod got each request of the clients: their connections' local ports, matched with the routes that the entry node chose. */
final class RequestPods {
    /** A route is reported at most this long after its request ended. */
    private static final long REPORTED = 3 * Spans.SECOND;

    /** By source port, and then by the time of the report. */
    private final Map<Integer, TreeMap<Long, PodLife>> routes = new HashMap<>();

    /** By client, and then by the request's scheduled time. */
    private final Map<String, Map<Long, PodLife>> pods = new HashMap<>();

    RequestPods(History history, List<PodSet> workloads) {
        var byUid = new HashMap<String, PodLife>();
        workloads.forEach(workload -> workload.pods().forEach(pod -> byUid.put(pod.uid(), pod)));
        history.all(Diagnostic.PortsRouted.class)
                .forEach(report -> report.ports().forEach((uid, ports) -> {
                    if (byUid.containsKey(uid)) {
                        ports.forEach(port -> routes.computeIfAbsent(port, any -> new TreeMap<>())
                                .put(report.at(), byUid.get(uid)));
                    }
                }));
        history.externalClients().forEach(client -> pods.put(client.name(), matched(history, client)));
    }

    private Map<Long, PodLife> matched(History history, Client client) {
        var ports = new HashMap<Long, Integer>();
        history.all(Diagnostic.PortsUsed.class)
                .filter(used -> used.client().equals(client.name()))
                .forEach(used -> ports.putAll(used.ports()));
        var requests = history.ops(client).stream()
                .filter(op -> ports.containsKey(op.scheduled()))
                .sorted(Comparator.comparingLong(Op::scheduled))
                .toList();
        var open = new HashMap<Integer, PodLife>();
        var found = new HashMap<Long, PodLife>();
        for (var op : requests) {
            var port = ports.get(op.scheduled());
            opened(op, port).or(() -> Optional.ofNullable(open.get(port))).ifPresent(pod -> {
                found.put(op.scheduled(), pod);
                if (op.connection() == Op.Connection.REUSED) {
                    open.put(port, pod);
                }
            });
        }
        // A proxy between the client and the node, as with Docker Desktop, has its own ports, which match only by
        // chance.
        var served = requests.stream().filter(Op::ok).toList();
        return 2
                                * served.stream()
                                        .filter(op -> found.containsKey(op.scheduled()))
                                        .count()
                        > served.size()
                ? found
                : Map.of();
    }

    /** The pod of the connection that this request opened. */
    private Optional<PodLife> opened(Op op, int port) {
        return Optional.ofNullable(routes.get(port))
                .map(reports -> reports.ceilingEntry(op.sent()))
                .filter(report -> report.getKey() <= op.ended() + REPORTED)
                .map(Map.Entry::getValue);
    }

    /** Empty if it is not known, or if the request reached no pod. */
    Optional<PodLife> of(Op op) {
        return Optional.ofNullable(pods.getOrDefault(op.client(), Map.of()).get(op.scheduled()));
    }
}
