package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps one reading process for each pod name of a store, as pods come, go and change their addresses. Thread-safe. */
final class InstanceReaders implements PodListener {
    private final StoreInstances instances;
    private final RegisterClient.InstanceRoutes routes;
    private final RunningRegisters running;
    private final SequenceKeys keys;
    private final Map<String, PodConnector> connectors = new HashMap<>();
    private final List<RegisterProcess> readers = new CopyOnWriteArrayList<>();

    InstanceReaders(
            StoreInstances instances,
            RegisterClient.InstanceRoutes routes,
            RunningRegisters running,
            SequenceKeys keys) {
        this.instances = instances;
        this.routes = routes;
        this.running = running;
        this.keys = keys;
    }

    /** The connector of a pod that was {@link #seen} with an address. */
    synchronized RegisterConnector connector(String pod) {
        return connectors.get(pod);
    }

    void wake() {
        readers.forEach(RegisterProcess::wake);
    }

    /** A pod stays an instance when it loses the label, as operators remove role labels during a failover. */
    @Override
    public synchronized void seen(PodStatus pod) {
        var connector = connectors.get(pod.name());
        if (connector == null && instances.includes(pod) && !pod.address().isEmpty()) {
            connector = new PodConnector();
            connectors.put(pod.name(), connector);
            readers.add(running.add(pod.name(), connector, keys.reader()));
        }
        if (connector != null) {
            connector.pod = readable(pod, connector.pod) ? pod : null;
        }
    }

    /**
     * A pod that only stops being Ready is still read, because its clients keep their connections.
     *
     * @param before its previous status if it was readable then, otherwise null
     */
    private boolean readable(PodStatus pod, PodStatus before) {
        var keptRunning = before != null
                && before.uid().equals(pod.uid())
                && before.restarts() == pod.restarts()
                && !pod.awaitsRestart();
        // A pod that has ended keeps its address in its status, although another pod may have it by now.
        return !pod.phase().matches("Succeeded|Failed")
                && (pod.ready() || keptRunning || instances.readWhileStarting());
    }

    @Override
    public synchronized void gone(PodStatus pod) {
        var connector = connectors.get(pod.name());
        if (connector != null && connector.pod != null && connector.pod.uid().equals(pod.uid())) {
            connector.pod = null;
        }
    }

    @Override
    public void missed(String why) {
        // The known pods are still read, and the watch reports the changes when it resumes.
    }

    /** Follows the address of the pod that has one name. Its reads fail while there is none, which shows that they were tried. */
    private final class PodConnector implements RegisterConnector {
        private volatile PodStatus pod;
        private String address = "";
        private RegisterConnector current;
        private boolean closed;

        @Override
        public CompletionStage<RegisterReply> send(RegisterRequest request) {
            var latest = pod;
            return at(latest == null ? "" : latest.address())
                    .map(connector -> connector.send(request))
                    .orElseGet(() -> CompletableFuture.completedFuture(
                            RegisterReply.of(Reply.fail("the pod is gone, or has not been Ready since it started"))));
        }

        private synchronized Optional<RegisterConnector> at(String wanted) {
            if (!closed && !wanted.equals(address)) {
                disconnect();
                current = wanted.isEmpty() ? null : routes.connect(wanted, instances.port());
                address = wanted;
            }
            return Optional.ofNullable(current);
        }

        private void disconnect() {
            if (current != null) {
                current.close();
                current = null;
            }
        }

        @Override
        public synchronized void close() {
            closed = true;
            disconnect();
        }
    }
}
