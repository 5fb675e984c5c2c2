package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The connections of one SQL or Redis session, which it keeps and replaces as common pools do. Thread-safe. */
public final class ConnectionPool<C extends AutoCloseable> {
    /** As in HikariCP, a connection that was used more recently is not checked. */
    private static final Duration TRUSTED = Duration.ofMillis(500);

    private final IdleConnections<Released<C>> idle;
    private final boolean reconnectsOnError;
    private final Clock clock;

    private record Released<C extends AutoCloseable>(C connection, long at) implements AutoCloseable {
        @Override
        public void close() {
            IdleConnections.discard(connection);
        }
    }

    /** Sends a request without an effect. It throws only if the connection is unusable, and not for an error reply. */
    @FunctionalInterface
    public interface ConnectionCheck<C, E extends Exception> {
        void run(C connection) throws E;
    }

    public ConnectionPool(Op.Connection connection, boolean reconnectsOnError, Clock clock) {
        idle = new IdleConnections<>(connection);
        this.reconnectsOnError = reconnectsOnError;
        this.clock = clock;
    }

    /**
     * An idle connection, or null if there is none. Those that the server has closed meanwhile are discarded.
     *
     * @throws E if a check times out, because the request's time is then used up
     */
    public <E extends Exception> C poll(ConnectionCheck<C, E> check) throws E {
        for (var next = idle.poll(); next != null; next = idle.poll()) {
            try {
                if (clock.since(next.at()).compareTo(TRUSTED) > 0) {
                    check.run(next.connection());
                }
                return next.connection();
            } catch (Exception unusable) {
                next.close();
                if (ExceptionUtils.indexOfType(unusable, SocketTimeoutException.class) >= 0) {
                    throw unusable;
                }
            }
        }
        return null;
    }

    public void release(C connection) {
        idle.release(new Released<>(connection, clock.nanos()));
    }

    /** Common libraries keep a connection that still works, even if it leads to a server that has become read-only. */
    public void releaseAfterError(C connection, boolean broken) {
        if (broken || reconnectsOnError) {
            IdleConnections.discard(connection);
        } else {
            release(connection);
        }
    }

    public void close() {
        idle.close();
    }

    /** The {@link ConnectionCheck} of a JDBC connection. {@code isValid} would not tell a timeout from a closed connection. */
    public static void check(Connection database) throws SQLException {
        try (var statement = database.createStatement()) {
            statement.execute("select 1");
        } catch (SQLException failure) {
            if (isBroken(database, failure)) {
                throw failure;
            }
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
}
