package aeterna.chaos.workload;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.PodRelay;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** The registers of a built-in client. It reaches single pods through a {@link PodRelay}. */
final class EndpointRegisters extends RegisterClient {
    private final Endpoint endpoint;
    private final Duration deadline;

    EndpointRegisters(Endpoint endpoint, Duration deadline) {
        super(endpoint.toString());
        this.endpoint = endpoint;
        this.deadline = deadline;
    }

    /** Asked for only when it is needed, because an endpoint may not be reachable while a scenario is declared. */
    private RegisterStore store() {
        return endpoint.registers()
                .orElseThrow(() -> new Problem(
                        "the endpoint " + endpoint + " does not support consistency checks",
                        "Use a PostgreSQL or Redis endpoint."));
    }

    @Override
    void prepare() throws Exception {
        store().prepare();
    }

    @Override
    boolean compares() {
        return true;
    }

    @Override
    RegisterConnector connect(Op.Connection connection, Timekeeper time) {
        return new BlockingConnector(store(), connection == Op.Connection.REUSED);
    }

    @Override
    InstanceRoutes routes(StoreInstances instances, Timekeeper time) {
        var store = store();
        var relay = new PodRelay(instances.relay());
        return new InstanceRoutes() {
            @Override
            public RegisterConnector connect(String host, int port) {
                var route = relay.route(host, port);
                return new RelayedConnector(new BlockingConnector(store.at(route.address()), true), route);
            }

            @Override
            public void close() {
                relay.close();
            }
        };
    }

    private record RelayedConnector(RegisterConnector connector, PodRelay.RelayRoute route)
            implements RegisterConnector {
        /** The driver sees only that its local connection ended. The relay knows why. */
        @Override
        public CompletionStage<RegisterReply> send(RegisterRequest request) {
            return connector
                    .send(request)
                    .thenApply(reply -> reply.answered()
                            ? reply
                            : new RegisterReply(
                                    reply.outcome(), 0, route.takeError().orElse(reply.error())));
        }

        @Override
        public void close() {
            connector.close();
            route.close();
        }
    }

    private final class BlockingConnector implements RegisterConnector {
        private final RegisterStore store;
        private final boolean reuses;
        private final AtomicReference<RegisterStore.RegisterConnection> idle = new AtomicReference<>();
        private volatile boolean closed;

        BlockingConnector(RegisterStore store, boolean reuses) {
            this.store = store;
            this.reuses = reuses;
        }

        @Override
        public CompletionStage<RegisterReply> send(RegisterRequest request) {
            var connection = idle.getAndSet(null);
            if (connection == null) {
                try {
                    connection = store.connect(deadline);
                } catch (Exception refused) {
                    return CompletableFuture.completedFuture(
                            RegisterReply.of(Reply.fail("not sent: " + Words.withCause(refused))));
                }
            }
            var kept = false;
            try {
                var reply = connection.send(request);
                // A late response must not be taken for that of the next request.
                // That request may have ended already, and left its own connection.
                kept = reply.answered() && reuses && idle.compareAndSet(null, connection);
                return CompletableFuture.completedFuture(reply);
            } finally {
                if (!kept) {
                    connection.close();
                } else if (closed) {
                    disconnect();
                }
            }
        }

        private void disconnect() {
            Optional.ofNullable(idle.getAndSet(null)).ifPresent(RegisterStore.RegisterConnection::close);
        }

        @Override
        public void close() {
            closed = true;
            disconnect();
        }
    }
}
