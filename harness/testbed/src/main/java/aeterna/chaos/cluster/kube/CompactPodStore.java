package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** An informer store that keeps only the fields that {@link PodReader#status} reads, to save memory with 10,000 pods. */
final class CompactPodStore extends BasicItemStore<Pod> {
    private final Map<String, PodStatus> seen = new ConcurrentSkipListMap<>();

    CompactPodStore() {
        super(Cache::metaNamespaceKeyFunc);
    }

    /** Sorted by name. */
    List<PodStatus> seen() {
        return List.copyOf(seen.values());
    }

    private static Pod lean(Pod pod) {
        var metadata = pod.getMetadata();
        metadata.setAnnotations(null);
        metadata.setManagedFields(null);
        pod.setSpec(
                new PodSpecBuilder().withNodeName(pod.getSpec().getNodeName()).build());
        return pod;
    }

    @Override
    public Pod put(String key, Pod pod) {
        seen.put(key, PodReader.status(pod));
        return super.put(key, lean(pod));
    }

    @Override
    public Pod remove(String key) {
        seen.remove(key);
        return super.remove(key);
    }
}
