package aeterna.chaos.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import okhttp3.Connection;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;

/**
 * Replaces a pooled HTTP/1.1 connection that the server has closed, before a request is sent on it. Many servers close a connection after 2
 * to 5 idle seconds. OkHttp checks only after 10 s and otherwise relies on retries, so a healthy server would appear to fail. Thread-safe.
 */
final class ClosedConnections {
    private final Set<Connection> used = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private ClosedConnections() {}

    /** The client's sockets must have channels, because no other socket can be read without waiting. */
    static void replaceIn(OkHttpClient.Builder client) {
        client.addInterceptor(ClosedConnections::withOpenConnection)
                .addNetworkInterceptor(new ClosedConnections()::requireOpen);
    }

    /** This ends, because each round removes one connection from the pool, and a new one is not checked. */
    private static Response withOpenConnection(Interceptor.Chain chain) throws IOException {
        while (true) {
            try {
                return chain.proceed(chain.request());
            } catch (ClosedByServer unsent) {
                // Nothing was sent, so this is no retry.
            }
        }
    }

    private Response requireOpen(Interceptor.Chain chain) throws IOException {
        var connection = chain.connection();
        var channel = connection.socket().getChannel();
        if (!used.add(connection) && !isSilent(channel)) {
            channel.close();
            throw new ClosedByServer();
        }
        return chain.proceed(chain.request());
    }

    /** Between requests, a server sends only what ends a connection: a FIN, a reset, a TLS alert or the status 408. */
    private static boolean isSilent(SocketChannel channel) {
        try {
            channel.configureBlocking(false);
            var read = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return read == 0;
        } catch (IOException reset) {
            return false;
        }
    }

    private static final class ClosedByServer extends IOException {
        private static final long serialVersionUID = 1;
    }
}
