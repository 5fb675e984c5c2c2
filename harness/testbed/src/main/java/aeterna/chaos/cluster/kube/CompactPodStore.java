package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodStatus;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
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
        pod.setSpec(new PodSpecBuilder()
                .withNodeName(pod.getSpec().getNodeName())
                .withInitContainers(lean(pod.getSpec().getInitContainers()))
                .withContainers(lean(pod.getSpec().getContainers()))
                .build());
        return pod;
    }

    private static List<Container> lean(List<Container> containers) {
        return containers.stream()
                .map(container -> new ContainerBuilder()
                        .withName(container.getName())
                        .withImage(container.getImage())
                        .build())
                .toList();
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
