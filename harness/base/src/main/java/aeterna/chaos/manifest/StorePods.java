package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Set;

/** Pods that run a {@link DataStore}. */
public final class StorePods {
    /** Their data may be expendable, but two instances that do not replicate still differ. */
    private static final Set<DataStore> CACHES =
            Set.of(DataStore.REDIS, DataStore.MEMCACHED, DataStore.QDRANT, DataStore.NATS, DataStore.KAFKA);

    private StorePods() {}

    /** Whether a container stores data that must last. */
    public static boolean keepsData(Yaml container) {
        return DataStore.holdingData(container)
                .filter(store -> !CACHES.contains(store))
                .isPresent();
    }

    /** Whether more than a port and a setting show that a container is the store itself, and not a proxy for it. */
    public static boolean isCertain(Yaml container) {
        return DataStore.named(container)
                .or(() -> DataStore.of(container).filter(store -> store.isMountedIn(container)))
                .isPresent();
    }

    /** Whether each pod has its own state, so that a second replica is not a copy of the first. */
    public static boolean areStateful(PodController pods) {
        return pods.kind().equals("StatefulSet")
                || PodClaims.has(pods)
                || pods.containers().stream()
                        .anyMatch(container -> DataStore.holdingData(container).isPresent());
    }
}
