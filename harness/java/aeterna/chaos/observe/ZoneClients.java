package aeterna.chaos.observe;

import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.Prober.Errand;
import aeterna.chaos.cluster.Subscription;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Client;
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
 * @param testbed the testbed
 * @param namespace the namespace of the pods and the Services
 * @param label a label of the pods to run in
 * @param value that label's value
 * @param services the requests to send
 * @param time the runner's clock
 */
public record ZoneClients(
        Testbed testbed, String namespace, String label, String value, List<AskedService> services, Timekeeper time)
        implements Observer {
    /** Fine enough to see what lasts a second. */
    private static final Duration SPACING = Duration.ofMillis(500);

    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private static final int CAP = 12;

    /** Between two looks at whether their pods are still there. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Duration LIMIT = Duration.ofSeconds(5);

    public ZoneClients {
        services = List.copyOf(services);
    }

    /**
     * What is asked of a Service.
     *
     * @param name as in the report, such as {@code api read}
     * @param service the Service's name
     * @param port its port
     * @param request what is sent, each character a byte
     * @param expected what a good answer begins with
     */
    public record AskedService(String name, String service, int port, String request, String expected) {}

    @Override
    public Watch watch(Recorder recorder) {
        var work = new Work(recorder);
        var rounds = time.ask(INTERVAL, LIMIT, work::look, stood -> {}, work::trouble);
        return () -> {
            rounds.close();
            work.end();
        };
    }

    /** One watch under way. */
    private final class Work {
        private final Recorder recorder;
        private final Map<String, String> addresses = new TreeMap<>();
        private final Map<String, Place> standing = new TreeMap<>();
        private final Map<String, Subscription> working = new TreeMap<>();
        private boolean over;

        Work(Recorder recorder) {
            this.recorder = recorder;
        }

        boolean look() {
            var pods = testbed.cluster().recentPods(namespace, Map.of(label, value));
            testbed.topology().zones().forEach(zone -> stand(zone, pods));
            return true;
        }

        /** While the zone has no other pod for them, its clients stay in theirs, and report that it does not answer. */
        private synchronized void stand(Zone zone, List<PodStatus> pods) {
            if (over) {
                return;
            }
            var pod = pod(zone, pods);
            if (pod.isEmpty() || pod.get().equals(standing.get(zone.name()))) {
                return;
            }
            var errands = services.stream()
                    .flatMap(askedService -> address(askedService.service())
                            .map(address -> new Errand(
                                    client(zone, askedService),
                                    pod.get(),
                                    address,
                                    askedService.port(),
                                    askedService.request(),
                                    askedService.expected()))
                            .stream())
                    .toList();
            if (standing.put(zone.name(), pod.get()) == null) {
                errands.forEach(errand -> recorder.record(new Entry.ClientBegan(time.nanos(), errand.client())));
            }
            Optional.ofNullable(working.remove(zone.name())).ifPresent(Subscription::close);
            working.put(zone.name(), testbed.prober().work(errands, time, recorder::record, this::trouble));
        }

        private Optional<Place> pod(Zone zone, List<PodStatus> pods) {
            var nodes = testbed.topology().nodesIn(zone);
            return pods.stream()
                    .filter(pod -> nodes.stream().anyMatch(node -> node.name().equals(pod.node())))
                    .filter(pod -> pod.phase().equals("Running") && !pod.terminating())
                    .min(Comparator.comparing(PodStatus::ready).reversed().thenComparing(PodStatus::id))
                    .map(pod -> new Place(pod.node(), pod.uid()));
        }

        /** Empty when there is no such Service: not every stack has every part. */
        private Optional<String> address(String service) {
            if (!addresses.containsKey(service)) {
                testbed.cluster()
                        .serviceAddress(namespace, service)
                        .ifPresent(address -> addresses.put(service, address));
            }
            return Optional.ofNullable(addresses.get(service));
        }

        /** Once for each time of silence. */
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

    private static Client client(Zone zone, AskedService askedService) {
        return new Client(
                zone.name() + " " + askedService.name(),
                Op.Kind.READ,
                Op.Connection.NEW,
                SPACING,
                DEADLINE,
                CAP,
                zone.name());
    }
}
