package aeterna.chaos.observe;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Records which pod of these namespaces got each connection of a client. */
public record ServingPodWatch(Testbed testbed, List<String> namespaces, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        var addresses = new PodAddresses();
        try {
            var routes = testbed.watchRoutes(byAddress -> {
                var byPod = addresses.byUid(byAddress);
                if (!byPod.isEmpty()) {
                    recorder.record(new Diagnostic.PortsRouted(clock.nanos(), byPod));
                }
            });
            var pods = namespaces.stream()
                    .map(namespace -> testbed.cluster().watchPods(namespace, addresses))
                    .toList();
            return () -> {
                routes.close();
                pods.forEach(Subscription::close);
            };
        } catch (Problem unavailable) {
            recorder.record(new Entry.Trouble(clock.nanos(), "connections", unavailable.getMessage()));
            return () -> {};
        }
    }

    /** A deleted pod keeps its address until another pod has it, because nodes still route to it for a moment. */
    private static final class PodAddresses implements PodListener {
        private final Map<String, String> uids = new ConcurrentHashMap<>();

        @Override
        public void seen(PodStatus pod) {
            // A pod of a rebooted node reports its earlier address until it runs again.
            if (pod.ready() || !uids.containsKey(pod.address())) {
                uids.put(pod.address(), pod.uid());
            }
        }

        @Override
        public void gone(PodStatus pod) {}

        @Override
        public void missed(String why) {}

        Map<String, List<Integer>> byUid(Map<String, List<Integer>> byAddress) {
            var known = new TreeMap<String, List<Integer>>();
            byAddress.forEach((address, ports) -> {
                if (uids.containsKey(address)) {
                    known.put(uids.get(address), ports);
                }
            });
            return known;
        }
    }
}
