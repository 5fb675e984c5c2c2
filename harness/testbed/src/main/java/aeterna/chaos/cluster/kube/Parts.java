package aeterna.chaos.cluster.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.ArrayList;
import java.util.stream.Stream;

/** Paginates list requests. Thousands of objects in one response can exhaust an API server's memory. */
final class Parts {
    /** kubectl's default chunk size. */
    static final long SIZE = 500;

    private Parts() {}

    static <T extends HasMetadata> Stream<T> of(Listable<? extends KubernetesResourceList<T>> objects) {
        var all = new ArrayList<T>();
        String next = null;
        do {
            var part = objects.list(
                    new ListOptionsBuilder().withLimit(SIZE).withContinue(next).build());
            all.addAll(part.getItems());
            next = part.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
        return all.stream();
    }
}
