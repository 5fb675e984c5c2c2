package aeterna.chaos.stack;

import aeterna.chaos.cluster.state.PodStatus;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Takes the snapshots of a repeated health check. Listing every pod and workload loads the API server just while it handles a failover. A
 * snapshot with unready pods is therefore reused while the pod watch shows no change in them. Thread-safe.
 */
final class ReadinessPolls {
    /** A watch can lag unnoticed. */
    private static final int MOST_REUSES = 4;

    private final Supplier<Readiness> list;
    private final Supplier<List<PodStatus>> watched;
    private volatile Readiness last;
    private final AtomicInteger reusesLeft = new AtomicInteger();

    ReadinessPolls(Supplier<Readiness> list, Supplier<List<PodStatus>> watched) {
        this.list = list;
        this.watched = watched;
    }

    Readiness next() {
        if (reusesLeft.getAndDecrement() > 0 && watched.get().containsAll(last.awaited())) {
            return last;
        }
        var listed = list.get();
        last = listed;
        reusesLeft.set(listed.awaited().isEmpty() ? 0 : MOST_REUSES);
        return listed;
    }
}
