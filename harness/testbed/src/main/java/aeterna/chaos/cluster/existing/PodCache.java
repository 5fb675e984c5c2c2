package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.PodView;
import aeterna.chaos.cluster.state.Subscription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A lazily started watch cache of the stack's pods, because listing 10,000 pods takes seconds. It serves checks and target selection only;
 * {@link TargetPolicy} queries the API server. Thread-safe.
 */
final class PodCache implements AutoCloseable {
    private final Cluster cluster;
    private final String namespace;
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private Optional<PodView> view = Optional.empty();

    PodCache(Cluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    private synchronized PodView view() {
        if (view.isEmpty()) {
            view = Optional.of(cluster.view(namespace));
        }
        return view.get();
    }

    /** Bypasses the cache until it reflects the harness's deletions. */
    List<PodStatus> now() {
        return view().now().filter(this::upToDate).orElseGet(() -> cluster.pods(namespace, Map.of()));
    }

    Optional<PodStatus> find(String name) {
        return now().stream().filter(pod -> pod.name().equals(name)).findFirst();
    }

    private boolean upToDate(List<PodStatus> pods) {
        if (taken.isEmpty()) {
            return true;
        }
        var alive = pods.stream()
                .filter(pod -> !pod.terminating())
                .map(PodStatus::uid)
                .filter(taken::contains)
                .toList();
        taken.retainAll(alive);
        return alive.isEmpty();
    }

    /** Records an accepted deletion or eviction. */
    void taken(String uid) {
        taken.add(uid);
    }

    Subscription listen(PodListener listener) {
        return view().watchPods(listener);
    }

    @Override
    public synchronized void close() {
        view.ifPresent(PodView::close);
        view = Optional.empty();
    }
}
