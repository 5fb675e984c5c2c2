package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.PodView;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.time.Timekeeper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A {@link PodView} backed by one informer that all listeners share. */
final class WatchedPods implements PodView {
    private static final Duration BEGINS = Duration.ofSeconds(1);

    private final CompactPodStore pods = new CompactPodStore();
    private final SharedIndexInformer<Pod> informer;
    private final List<PodListener> listeners = new CopyOnWriteArrayList<>();

    /** Blocks until the initial list is complete. Throws the API server's error if it fails. */
    WatchedPods(KubernetesClient client, String namespace, Timekeeper time) {
        informer = client.pods()
                .inNamespace(namespace)
                .withLimit(Parts.SIZE)
                .runnableInformer(0)
                .itemStore(pods)
                .exceptionHandler((started, failed) -> {
                    listeners.forEach(listener -> listener.missed(Informers.broken("pods", failed)));
                    return started;
                });
        try {
            informer.run();
            // The watch starts shortly after the list. Behind a proxy without WebSocket support, it only shows with the
            // first event.
            time.eventually(BEGINS, informer::isWatching);
        } catch (RuntimeException refused) {
            informer.close();
            throw refused;
        }
    }

    @Override
    public Optional<List<PodStatus>> now() {
        return informer.isWatching() ? Optional.of(pods.seen()) : Optional.empty();
    }

    @Override
    public Subscription watchPods(PodListener listener) {
        var handler = Informers.<Pod>handler(
                pod -> listener.seen(PodReader.status(pod)), (pod, missed) -> gone(listener, pod, missed));
        listeners.add(listener);
        informer.addEventHandler(handler);
        return () -> {
            informer.removeEventHandler(handler);
            listeners.remove(listener);
        };
    }

    private static void gone(PodListener listener, Pod pod, boolean missed) {
        listener.gone(PodReader.status(pod));
        if (missed) {
            listener.missed(
                    "the API server did not report when " + pod.getMetadata().getName() + " was deleted");
        }
    }

    @Override
    public void close() {
        informer.close();
    }
}
