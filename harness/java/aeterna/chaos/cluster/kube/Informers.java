package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.ChangeListener;
import aeterna.chaos.cluster.Subscription;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Starts what listens to one kind of object, and tells that the watch broke. */
final class Informers {
    private Informers() {}

    /**
     * Listens until closed.
     *
     * @param what the objects, such as {@code pods}
     * @param status what the listener is told of one
     * @param gone gets what was known last of one that is deleted, and whether the API server did not tell when
     */
    static <T, S> Subscription listen(
            SharedIndexInformer<T> informer,
            String what,
            Function<T, S> status,
            BiConsumer<T, Boolean> gone,
            ChangeListener<S> listener) {
        informer.addEventHandler(handler(status, gone, listener));
        informer.exceptionHandler((started, failed) -> {
            listener.missed(broken(what, failed));
            return true;
        });
        informer.run();
        return informer::close;
    }

    static <T, S> ResourceEventHandler<T> handler(
            Function<T, S> status, BiConsumer<T, Boolean> gone, ChangeListener<S> listener) {
        return new ResourceEventHandler<T>() {
            @Override
            public void onAdd(T object) {
                listener.seen(status.apply(object));
            }

            @Override
            public void onUpdate(T before, T object) {
                listener.seen(status.apply(object));
            }

            @Override
            public void onDelete(T object, boolean missed) {
                gone.accept(object, missed);
            }
        };
    }

    static String broken(String what, Throwable failed) {
        return "the watch on " + what + " failed: " + failed.getMessage();
    }
}
