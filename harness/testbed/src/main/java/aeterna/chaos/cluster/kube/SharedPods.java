package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.PodView;
import aeterna.chaos.cluster.state.Subscription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** One watch on the pods of a namespace for all of its listeners. It is open while there is a listener. Thread-safe. */
final class SharedPods {
    private final Function<String, PodView> open;
    private final Map<String, PodView> views = new ConcurrentHashMap<>();
    private final Map<String, Integer> listeners = new HashMap<>();

    SharedPods(Function<String, PodView> open) {
        this.open = open;
    }

    synchronized Subscription listen(String namespace, PodListener listener) {
        if (!views.containsKey(namespace)) {
            views.put(namespace, open.apply(namespace));
        }
        var subscription = views.get(namespace).watchPods(listener);
        listeners.merge(namespace, 1, Integer::sum);
        var closed = new AtomicBoolean();
        return () -> {
            if (!closed.getAndSet(true)) {
                subscription.close();
                release(namespace);
            }
        };
    }

    private synchronized void release(String namespace) {
        if (listeners.merge(namespace, -1, Integer::sum) == 0) {
            views.remove(namespace).close();
        }
    }

    /** Empty while nobody listens or the watch is broken. */
    Optional<List<PodStatus>> matching(String namespace, Map<String, String> labels) {
        return Optional.ofNullable(views.get(namespace))
                .flatMap(PodView::now)
                .map(pods -> pods.stream()
                        .filter(pod -> pod.labels().entrySet().containsAll(labels.entrySet()))
                        .toList());
    }
}
