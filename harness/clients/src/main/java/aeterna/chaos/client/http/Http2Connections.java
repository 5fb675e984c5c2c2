package aeterna.chaos.client.http;

import aeterna.chaos.model.Op;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;

/**
 * Gives HTTP/2 the connection rules of the other protocols. OkHttp would send overlapping requests over one connection even for a client
 * that measures new connections, and would keep a connection to a dead node until TCP gives up. Thread-safe.
 */
final class Http2Connections {
    private final boolean reuses;
    private final AtomicReference<ConnectionPool> shared = new AtomicReference<>(pool());

    Http2Connections(Op.Connection connection) {
        reuses = connection == Op.Connection.REUSED;
    }

    /** Sends a request and reads its whole response. */
    @FunctionalInterface
    interface HttpExchange<T> {
        T with(OkHttpClient client) throws IOException;
    }

    private static ConnectionPool pool() {
        return new ConnectionPool(1, 5, TimeUnit.MINUTES);
    }

    /** After a failure, later requests use a new connection. The old one is closed when its last request ends. */
    <T> T run(OkHttpClient client, HttpExchange<T> exchange) throws IOException {
        var pool = reuses ? shared.get() : pool();
        try {
            return exchange.with(client.newBuilder().connectionPool(pool).build());
        } catch (IOException failed) {
            shared.compareAndSet(pool, pool());
            throw failed;
        } finally {
            if (!pool.equals(shared.get())) {
                pool.evictAll();
            }
        }
    }

    void close() {
        shared.getAndSet(pool()).evictAll();
    }
}
