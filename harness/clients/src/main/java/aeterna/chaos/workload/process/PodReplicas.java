package aeterna.chaos.workload.process;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.cluster.StoreInstances;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The Ready pods behind a Service on a testbed, reached through a relay that starts on first use. Thread-safe. */
public final class PodReplicas implements Replicas {
    private final Supplier<StoreInstances> resolve;
    private final Function<String, KeyLookup> lookupAt;
    private StoreInstances instances;
    private PodRelay relay;
    private boolean closed;

    /** @param lookupAt makes a lookup for a host and port */
    public PodReplicas(Supplier<StoreInstances> resolve, Function<String, KeyLookup> lookupAt) {
        this.resolve = resolve;
        this.lookupAt = lookupAt;
    }

    @Override
    public Map<String, KeyLookup> ready() {
        var ready = new TreeMap<String, KeyLookup>();
        instances().now().stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .forEach(pod -> ready.put(pod.name(), keys -> {
                    try (var route = relay().route(pod.address(), instances().port())) {
                        return lookupAt.apply(route.address()).find(keys);
                    }
                }));
        return ready;
    }

    private synchronized StoreInstances instances() {
        if (instances == null) {
            instances = resolve.get();
        }
        return instances;
    }

    private synchronized PodRelay relay() throws IOException {
        if (closed) {
            throw new IOException("the read-back has ended");
        }
        if (relay == null) {
            relay = new PodRelay(instances().relay());
        }
        return relay;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (relay != null) {
            relay.close();
        }
    }
}
