package aeterna.chaos.custom.connect;

import aeterna.chaos.client.Routes;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.workload.process.PodRelay;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

/** The routes to one namespace of a testbed, through a relay on the control-plane node that starts on first use. Thread-safe. */
final class RelayedRoutes implements Routes, AutoCloseable {
    /** Above this number, the ports of pods that are gone are closed. */
    private static final int KEPT_PORTS = 64;

    private final Cluster cluster;
    private final String namespace;
    private final UserProgram program;
    private final AtomicReference<String> unreported = new AtomicReference<>();
    private CompletableFuture<OpenRelay> current;
    private boolean closed;

    RelayedRoutes(Cluster cluster, String namespace, UserProgram program) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.program = program;
    }

    @Override
    public InetSocketAddress route(String host, int port) throws IOException {
        try {
            var open = relay().get();
            if (!open.hosts().knows(host)) {
                throw new UnknownHostException("the advertised host " + host
                        + " is not a running pod's address, a Service or a ready endpoint of one in the namespace "
                        + namespace);
            }
            return open.route(host, port);
        } catch (ExecutionException failed) {
            unreported.set("cannot start: " + failed.getCause().getMessage());
            throw new IOException(
                    "the relay to the pods cannot start: " + failed.getCause().getMessage(), failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the relay to the pods is starting");
        }
    }

    /** Starts on its own thread, because a request that times out is interrupted. */
    private synchronized CompletableFuture<OpenRelay> relay() throws IOException {
        if (closed) {
            throw new IOException("the relay to the pods is closed");
        }
        discardIfEnded();
        if (current == null || current.isCompletedExceptionally()) {
            current = CompletableFuture.supplyAsync(this::start, RelayedRoutes::inBackground);
        }
        return current;
    }

    private OpenRelay start() {
        var hosts = new NamespaceHosts(cluster, namespace, RelayedRoutes::inBackground);
        try {
            return new OpenRelay(hosts, new PodRelay(program), new HashMap<>());
        } catch (RuntimeException failed) {
            hosts.close();
            throw failed;
        }
    }

    private synchronized void discardIfEnded() {
        if (current != null && current.isDone() && !current.isCompletedExceptionally()) {
            var open = current.join();
            open.relay().failure().ifPresent(how -> {
                unreported.set(how);
                current = CompletableFuture.failedFuture(new IOException(how));
                open.close();
            });
        }
    }

    /** Whether a client has needed a route. */
    synchronized boolean used() {
        return current != null;
    }

    /** Fails once after each failure of the relay, which must not pass for an outage of the stack; empty if no client needs a route. */
    synchronized Optional<SteadyCheck> check() {
        return Optional.ofNullable(current)
                .map(used -> SteadyCheck.named("the relay to the pods in " + namespace + " is running", () -> {
                    discardIfEnded();
                    var failure = Optional.ofNullable(unreported.getAndSet(null));
                    return new SteadyCheck.Look(failure.isEmpty(), "the relay " + failure.orElse("is running"));
                }));
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (current != null) {
            // If this fails, the relay still ends with this process.
            var _ = current.thenAccept(OpenRelay::close);
            current = null;
        }
    }

    private static void inBackground(Runnable task) {
        var thread = new Thread(task, "routes");
        thread.setDaemon(true);
        thread.start();
    }

    private record OpenRelay(NamespaceHosts hosts, PodRelay relay, Map<InetSocketAddress, PodRelay.RelayRoute> ports) {
        synchronized InetSocketAddress route(String host, int port) {
            var advertised = InetSocketAddress.createUnresolved(host, port);
            if (ports.size() > KEPT_PORTS && !ports.containsKey(advertised)) {
                var gone = ports.keySet().stream()
                        .filter(old -> !hosts.knows(old.getHostString()))
                        .toList();
                gone.forEach(old -> ports.remove(old).close());
            }
            return ports.computeIfAbsent(advertised, absent -> relay.route(() -> hosts.resolve(host), port))
                    .socketAddress();
        }

        synchronized void close() {
            ports.values().forEach(PodRelay.RelayRoute::close);
            hosts.close();
            relay.close();
        }
    }
}
