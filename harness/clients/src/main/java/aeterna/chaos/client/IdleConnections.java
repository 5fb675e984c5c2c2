package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The connections of one session that no request is using. Thread-safe. */
public final class IdleConnections<C extends AutoCloseable> {
    private final Deque<C> idle = new ArrayDeque<>();
    private final boolean reconnectsOnError;
    private boolean reuses;

    public IdleConnections(Op.Connection connection) {
        this(connection, false);
    }

    public IdleConnections(Op.Connection connection, boolean reconnectsOnError) {
        this.reconnectsOnError = reconnectsOnError;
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

    /** Common libraries keep a connection that still works, even if it leads to a server that has become read-only. */
    public void releaseAfterError(C connection, boolean broken) {
        if (broken || reconnectsOnError) {
            discard(connection);
        } else {
            release(connection);
        }
    }

    /** Whether a JDBC pool would evict the connection: it is closed, or the SQLSTATE means a connection error or a shutdown. */
    public static boolean isBroken(Connection database, SQLException failure) {
        try {
            return database.isClosed() || String.valueOf(failure.getSQLState()).matches("08...|57P0[123]");
        } catch (SQLException unusable) {
            return true;
        }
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
