package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.PodListener;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.PodView;
import aeterna.chaos.cluster.Subscription;
import aeterna.chaos.time.Timekeeper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** {@link PodView} by one informer, which all who listen share. */
final class WatchedPods implements PodView {
    private static final Duration BEGINS = Duration.ofSeconds(1);

    private final LeanPods pods = new LeanPods();
    private final SharedIndexInformer<Pod> informer;
    private final List<PodListener> listeners = new CopyOnWriteArrayList<>();

    /** Returns once all pods are known; throws what the API server says when it refuses. */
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
            // A moment later; behind a proxy that knows no WebSocket only the first change shows that it has begun.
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
    public Subscription listen(PodListener listener) {
        var handler = Informers.handler(PodReader::status, (pod, missed) -> gone(listener, pod, missed), listener);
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
