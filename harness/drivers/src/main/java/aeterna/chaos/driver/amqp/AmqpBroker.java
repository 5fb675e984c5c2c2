package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ResponseMemory;
import aeterna.chaos.client.TlsSockets;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.client.http.HttpTransport;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Op;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import com.rabbitmq.client.impl.FrameHandlerFactory;
import com.rabbitmq.client.impl.SocketFrameHandler;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import okhttp3.HttpUrl;
import okhttp3.Request;

/** Logs in to one client's broker, over AMQP or its management API. Its threads end when they are idle. Thread-safe. */
final class AmqpBroker {
    /** The broker requeues the messages of an unreachable consumer only after it has missed two heartbeats. */
    private static final int HEARTBEAT_SECONDS = 10;

    /** Longer than any deadline, which {@link AmqpLink} enforces. */
    private static final int HANDSHAKE_MILLIS = 120_000;

    private final EndpointSpec client;
    private final EndpointSpec.Credentials login;
    private final String vhost;
    private final Optional<TlsSockets> tls;
    private final ExecutorService callbacks = Executors.newCachedThreadPool(AmqpBroker::daemon);

    AmqpBroker(EndpointSpec client) {
        this.client = client;
        login = client.credentials()
                .orElse(new EndpointSpec.Credentials(ConnectionFactory.DEFAULT_USER, ConnectionFactory.DEFAULT_PASS));
        vhost = client.path().isEmpty()
                ? "/"
                : URLDecoder.decode(client.path().replace("+", "%2B"), StandardCharsets.UTF_8);
        tls = client.tls().map(TlsSockets::new);
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "amqp");
        thread.setDaemon(true);
        return thread;
    }

    /** Connects over the caller's socket, so that the caller can end any wait by closing it. */
    Connection connect(Socket socket) throws IOException, TimeoutException {
        var address = URI.create("amqp://" + client.address());
        socket.setTcpNoDelay(true);
        socket.connect(client.routes().route(address.getHost(), address.getPort()));
        var frames = new SocketFrameHandler(tls.isPresent() ? tls.get().secure(socket) : socket);
        var factory = new ConnectionFactory() {
            @Override
            protected synchronized FrameHandlerFactory createFrameHandlerFactory() {
                return (ignored, name) -> frames;
            }
        };
        factory.setUsername(login.username());
        factory.setPassword(login.password());
        if (client.credentials().isEmpty()
                && client.tls()
                        .filter(settings -> !settings.certificate().isEmpty())
                        .isPresent()) {
            factory.setSaslConfig(offered -> (List.of(offered).contains("EXTERNAL")
                            ? DefaultSaslConfig.EXTERNAL
                            : DefaultSaslConfig.PLAIN)
                    .getSaslMechanism(offered));
        }
        factory.setVirtualHost(vhost);
        factory.setMaxInboundMessageBodySize(ResponseMemory.SMALL_LIMIT);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(HEARTBEAT_SECONDS);
        factory.setHandshakeTimeout(HANDSHAKE_MILLIS);
        factory.setThreadFactory(AmqpBroker::daemon);
        factory.setShutdownExecutor(callbacks);
        factory.setExceptionHandler(new ForgivingExceptionHandler() {
            @Override
            public void handleUnexpectedConnectionDriverException(Connection connection, Throwable failed) {
                // The request that it affects reports it.
            }
        });
        // With one address, the driver makes one attempt.
        return factory.newConnection(callbacks, () -> List.of(new Address(address.getHost())), "aeterna-chaos");
    }

    /** The host of the node that leads the queue; empty without a management port. AMQP itself does not reveal it. */
    String leader(String queue, Duration within) throws IOException {
        var port = client.find(AmqpProtocol.MANAGEMENT_PORT);
        if (port.isEmpty()) {
            return "";
        }
        var service = client.get(Key.required("amqp", ValueType.text(), ""))
                .strip()
                .replaceFirst("^\\w+://", "")
                .split("[:/]", 2)[0];
        var transport = HttpTransport.of(client, false);
        try (var http = new HttpOnce(Op.Connection.NEW, transport)) {
            var route = client.routes().route(service.toLowerCase(Locale.ROOT), port.get());
            var url = HttpUrl.get(transport.url(route.getHostString() + ":" + route.getPort())
                            + "/api/queues?disable_stats=true")
                    .newBuilder()
                    .addPathSegment(vhost)
                    .addPathSegment(queue)
                    .build();
            var request = new Request.Builder()
                    .url(url)
                    .header("Authorization", "Basic " + login.basic())
                    .build();
            var state = HttpOnce.JSON.readTree(http.fetch(request, within));
            var node =
                    state.path(state.hasNonNull("leader") ? "leader" : "node").asString("");
            return node.substring(node.indexOf('@') + 1);
        } catch (IOException | RuntimeException failed) {
            throw new IOException(
                    "the management API on port " + port.get() + " did not name the leader: " + failed.getMessage(),
                    failed);
        }
    }

    boolean reconnectsOnError() {
        return client.get(ClientKeys.RECONNECT_ON_ERROR);
    }
}
