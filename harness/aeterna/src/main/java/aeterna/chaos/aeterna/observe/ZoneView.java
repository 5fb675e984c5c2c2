package aeterna.chaos.aeterna.observe;

import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tests connections from every zone to every pod of some Services, and records each change in the number of reachable pods. No promise
 * covers these tests.
 *
 * @param namespace the namespace of the pods
 * @param services the pods to test
 */
public record ZoneView(Testbed testbed, String namespace, List<ProbedService> services, Timekeeper time)
        implements Observer {
    /** Long enough to use little CPU, and shorter than a zone outage. */
    private static final Duration INTERVAL = Duration.ofSeconds(4);

    private static final Duration LIMIT = Duration.ofSeconds(5);

    public ZoneView {
        services = List.copyOf(services);
    }

    /**
     * The pods to connect to, selected by one label.
     *
     * @param name their name in the report
     */
    public record ProbedService(String name, String label, String value, int port) {}

    /** A service as seen from a zone. */
    private record ZoneService(String zone, String service) implements Comparable<ZoneService> {
        @Override
        public int compareTo(ZoneService other) {
            return (zone + service).compareTo(other.zone + other.service);
        }
    }

    @Override
    public Watch watch(Recorder recorder) {
        var probes = new ZoneProbes(recorder);
        var rounds = time.poll(INTERVAL, LIMIT, probes::look, probes::tell, probes::trouble);
        return () -> {
            rounds.close();
            probes.sum();
        };
    }

    /** A running observation. */
    private final class ZoneProbes {
        private final Recorder recorder;
        private final Map<ZoneService, String> known = new TreeMap<>();
        private final Map<ZoneService, int[]> rounds = new TreeMap<>();
        private List<PodStatus> pods = List.of();

        ZoneProbes(Recorder recorder) {
            this.recorder = recorder;
        }

        /** Reports an error once for each period of failures. */
        void trouble(String why, boolean first) {
            if (first) {
                recorder.record(new Entry.Trouble(time.nanos(), "in-zone connectivity", why));
            }
        }

        /** Which pods of each service are reached from anywhere in each zone. */
        Map<ZoneService, Map<String, Boolean>> look() {
            refresh();
            var keys = new ArrayList<ZoneService>();
            var attempts = new ArrayList<Dial>();
            var targets = new ArrayList<String>();
            for (var zone : testbed.topology().zones()) {
                for (var node : testbed.topology().nodesIn(zone)) {
                    for (var service : services) {
                        for (var pod : pods) {
                            if (service.value().equals(pod.labels().get(service.label()))) {
                                keys.add(new ZoneService(zone.name(), service.name()));
                                targets.add(pod.id());
                                attempts.add(Dial.connect(Place.of(node.name()), pod.address(), service.port()));
                            }
                        }
                    }
                }
            }
            if (attempts.isEmpty()) {
                return Map.of();
            }
            var contacts = testbed.prober().reach(attempts);
            var all = new TreeMap<ZoneService, Map<String, Boolean>>();
            for (int i = 0; i < keys.size(); i++) {
                all.computeIfAbsent(keys.get(i), key -> new TreeMap<>())
                        .merge(targets.get(i), contacts.get(i).answered(), Boolean::logicalOr);
            }
            return all;
        }

        void tell(Map<ZoneService, Map<String, Boolean>> all) {
            all.forEach(this::tell);
        }

        /** Keeps the last known pods while the API server is unavailable. */
        private void refresh() {
            try {
                pods = services.stream()
                        .flatMap(service ->
                                testbed
                                        .cluster()
                                        .recentPods(namespace, Map.of(service.label(), service.value()))
                                        .stream())
                        .filter(pod -> pod.ready() && !pod.terminating())
                        .filter(pod -> !pod.address().isEmpty())
                        .toList();
            } catch (RuntimeException unreachable) {
                if (pods.isEmpty()) {
                    throw unreachable;
                }
            }
        }

        private void tell(ZoneService key, Map<String, Boolean> reached) {
            var answered = reached.values().stream().filter(yes -> yes).count();
            var tally = rounds.computeIfAbsent(key, seen -> new int[2]);
            tally[0]++;
            tally[1] += answered > 0 ? 1 : 0;
            var now = "reaches " + answered + " of " + reached.size() + " " + key.service();
            var before = known.put(key, now);
            if (!now.equals(before)) {
                recorder.record(new Entry.Observed(time.nanos(), "in-zone", key.zone(), now));
            }
        }

        void sum() {
            rounds.forEach((key, tally) -> recorder.record(new Entry.Observed(
                    time.nanos(),
                    "in-zone",
                    key.zone(),
                    "reached at least one of the " + key.service() + " in " + tally[1] + " of " + tally[0] + " checks, "
                            + Words.of(INTERVAL) + " apart")));
        }
    }
}
