package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.util.ArrayDeque;
import java.util.Deque;

/** The connections of one session that no request is using. Thread-safe. */
public final class IdleConnections<C extends AutoCloseable> {
    private final Deque<C> idle = new ArrayDeque<>();
    private boolean reuses;

    public IdleConnections(Op.Connection connection) {
        reuses = connection == Op.Connection.REUSED;
    }

    /** Null if there is none. Last in, first out, so that the extra connections of a burst stay idle. */
    public synchronized C poll() {
        return idle.poll();
    }

    public void release(C connection) {
        synchronized (this) {
            if (reuses) {
                idle.push(connection);
                return;
            }
        }
        discard(connection);
    }

    public void close() {
        synchronized (this) {
            reuses = false;
        }
        for (var connection = poll(); connection != null; connection = poll()) {
            discard(connection);
        }
    }

    public static void discard(AutoCloseable connection) {
        try {
            connection.close();
        } catch (Exception alreadyBroken) {
            // There is nothing left to release.
        }
    }
}
