package aeterna.chaos.aeterna.observe;

import aeterna.chaos.cluster.Prober.ProbeRequest;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Zone;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs open-loop clients in one pod of each zone, against the stack's Services. Their requests are recorded. No promise covers them,
 * because an isolated zone cannot be served.
 *
 * @param namespace the namespace of the pods and the Services
 * @param labels the labels of the pods to run in
 * @param services the requests to send
 */
public record ZoneClients(
        Testbed testbed, String namespace, Map<String, String> labels, List<AskedService> services, Timekeeper time)
        implements Observer {
    /** Enough to show which zones are served. Each request takes CPU time from the failover. */
    private static final Duration SPACING = Duration.ofSeconds(2);

    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private static final int CAP = 12;

    /** How often to check that the clients' pods still exist. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Duration LIMIT = Duration.ofSeconds(5);

    public ZoneClients {
        services = List.copyOf(services);
    }

    /**
     * A request to a Service.
     *
     * @param name its name in the report, such as {@code api read}
     * @param request the bytes to send, one per character
     * @param expected the prefix of a successful response
     */
    public record AskedService(String name, String service, int port, String request, String expected) {}

    @Override
    public Watch watch(Recorder recorder) {
        var work = new Work(recorder);
        var rounds = time.poll(INTERVAL, LIMIT, work::look, ignored -> {}, work::trouble);
        return () -> {
            rounds.close();
            work.end();
        };
    }

    /** A running observation. */
    private final class Work {
        private final Recorder recorder;
        private final Map<String, String> addresses = new TreeMap<>();
        private final Map<String, Place> places = new TreeMap<>();
        private final Map<String, Subscription> working = new TreeMap<>();
        private boolean over;

        Work(Recorder recorder) {
            this.recorder = recorder;
        }

        boolean look() {
            var pods = testbed.cluster().recentPods(namespace, labels);
            testbed.topology().zones().forEach(zone -> placeClients(zone, pods));
            return true;
        }

        /** The clients stay in an unresponsive pod, and report failures, until the zone has another pod. */
        private synchronized void placeClients(Zone zone, List<PodStatus> pods) {
            if (over) {
                return;
            }
            var pod = pod(zone, pods);
            if (pod.isEmpty() || pod.get().equals(places.get(zone.name()))) {
                return;
            }
            var requests = services.stream()
                    .flatMap(service -> address(service.service())
                            .map(address -> new ProbeRequest(
                                    client(zone, service),
                                    pod.get(),
                                    address,
                                    service.port(),
                                    service.request(),
                                    service.expected()))
                            .stream())
                    .toList();
            if (places.put(zone.name(), pod.get()) == null) {
                requests.forEach(request -> recorder.record(new Entry.ClientBegan(time.nanos(), request.client())));
            }
            Optional.ofNullable(working.remove(zone.name())).ifPresent(Subscription::close);
            working.put(zone.name(), testbed.prober().work(requests, time, recorder::record, this::trouble));
        }

        private Optional<Place> pod(Zone zone, List<PodStatus> pods) {
            var nodes = testbed.topology().nodesIn(zone);
            return pods.stream()
                    .filter(pod -> nodes.stream().anyMatch(node -> node.name().equals(pod.node())))
                    .filter(pod -> pod.phase().equals("Running") && !pod.terminating())
                    .min(Comparator.comparing(PodStatus::ready).reversed().thenComparing(PodStatus::id))
                    .map(pod -> new Place(pod.node(), pod.uid()));
        }

        /** Empty if the Service is not deployed. */
        private Optional<String> address(String service) {
            if (!addresses.containsKey(service)) {
                testbed.cluster()
                        .serviceAddress(namespace, service)
                        .ifPresent(address -> addresses.put(service, address));
            }
            return Optional.ofNullable(addresses.get(service));
        }

        /** Reports an error once for each period of failures. */
        void trouble(String why, boolean first) {
            if (first) {
                trouble(why);
            }
        }

        private void trouble(String what) {
            recorder.record(new Entry.Trouble(time.nanos(), "in-zone clients", what));
        }

        synchronized void end() {
            over = true;
            working.values().forEach(Subscription::close);
        }
    }

    private Client client(Zone zone, AskedService service) {
        var name = zone.name() + " " + service.name();
        return new Client(
                name,
                Op.Kind.READ,
                Op.Connection.NEW,
                SPACING,
                DEADLINE,
                CAP,
                zone.name(),
                "",
                DEADLINE,
                "",
                "",
                Optional.empty(),
                ClientOrigin.of(name),
                "client " + name,
                false);
    }
}
