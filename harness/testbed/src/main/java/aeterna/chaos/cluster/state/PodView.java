package aeterna.chaos.cluster.state;

import java.util.List;
import java.util.Optional;

/** A cache of one namespace's pods, backed by a single watch. Thread-safe. */
public interface PodView extends AutoCloseable {
    /** The cached pods, sorted by name; empty while the watch is broken, because they may be stale. */
    Optional<List<PodStatus>> now();

    /** Reports the existing pods and then every change. */
    Subscription watchPods(PodListener listener);

    @Override
    void close();
}
