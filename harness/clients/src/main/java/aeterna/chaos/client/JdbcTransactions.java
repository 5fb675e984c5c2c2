package aeterna.chaos.client;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.SqlIsolation;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Transactions on a table with the primary key {@code k} and the text {@code v}, which holds numbers separated by spaces. A subclass
 * supplies what differs between SQL databases.
 */
public abstract class JdbcTransactions implements TransactionStore {
    public static final String TABLE = "chaos_transaction";

    /** PostgreSQL's and MySQL's SQLSTATE for a missing table. */
    private static final Set<String> NO_TABLE = Set.of("42P01", "42S02");

    /** The same for a serialization failure or a deadlock. */
    private static final Set<String> CONFLICT = Set.of("40001", "40P01");

    /** Opens a connection that never reconnects by itself: the rest of a transaction would then run outside of it. */
    protected abstract Connection connect(Duration deadline) throws SQLException;

    /** The same for reads that must include every earlier commit. */
    protected Connection connectForFinalReads(Duration deadline) throws SQLException {
        return connect(deadline);
    }

    /** A query that returns true on a read-only replica. */
    protected abstract String replicaQuery();

    /** The statements that start a transaction. The server must release its locks if the client vanishes. */
    protected abstract List<String> begin(SqlIsolation isolation, Duration deadline);

    /** The clause of an insert that precedes the assignments for an existing row. */
    protected abstract String onConflict();

    /** Classifies the failure of a commit that may have been sent. */
    protected abstract Reply failed(SQLException failure);

    /** The result of a commit that returned without an error. */
    protected Reply acknowledged(Statement commit) throws SQLException {
        return Reply.ok("", 0);
    }

    @Override
    public final TransactionSession session(Op.Connection connection, Duration deadline) {
        return new JdbcTransactionSession(new IdleConnections<>(connection), deadline, false);
    }

    @Override
    public final TransactionSession finalSession(Duration deadline) {
        return new JdbcTransactionSession(new IdleConnections<>(Op.Connection.NEW), Timeouts.question(deadline), true);
    }

    private void requirePrimary(Statement statement) throws SQLException {
        try (var row = statement.executeQuery(replicaQuery())) {
            if (!row.next() || row.getBoolean(1)) {
                throw new SQLException("the server is a read-only replica, which may lag");
            }
        }
    }

    private List<List<Long>> execute(Connection database, TransactionRequest request) throws SQLException {
        var reads = new ArrayList<List<Long>>();
        for (var op : request.ops()) {
            var key = request.key(op);
            switch (op.function()) {
                case READ -> reads.add(select(database, key));
                case APPEND -> upsert(database, key, op.value(), "concat(" + TABLE + ".v, ' ', ?)");
                case ADD -> upsert(database, key, select(database, key).stream().reduce(op.value(), Long::sum), "?");
            }
        }
        return reads;
    }

    private static List<Long> select(Connection database, String key) throws SQLException {
        try (var select = database.prepareStatement("select v from " + TABLE + " where k = ?")) {
            select.setString(1, key);
            try (var row = select.executeQuery()) {
                return row.next()
                        ? Arrays.stream(String.valueOf(row.getString(1)).split(" ", -1))
                                .map(JdbcTransactions::number)
                                .toList()
                        : List.of();
            }
        }
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException garbled) {
            return MicroOp.GARBLED;
        }
    }

    private void upsert(Connection database, String key, long value, String update) throws SQLException {
        try (var insert = database.prepareStatement(
                "insert into " + TABLE + " (k, v) values (?, ?) " + onConflict() + " v = " + update)) {
            insert.setString(1, key);
            insert.setString(2, Long.toString(value));
            insert.setString(3, Long.toString(value));
            insert.executeUpdate();
        }
    }

    private final class JdbcTransactionSession implements TransactionSession {
        private final IdleConnections<Connection> idle;
        private final Duration deadline;
        private final boolean finalReads;

        JdbcTransactionSession(IdleConnections<Connection> idle, Duration deadline, boolean finalReads) {
            this.idle = idle;
            this.deadline = deadline;
            this.finalReads = finalReads;
        }

        private Connection open() throws SQLException {
            return finalReads ? connectForFinalReads(deadline) : connect(deadline);
        }

        @Override
        public CompletableFuture<TransactionReply> run(TransactionRequest request) {
            try {
                var reused = idle.poll();
                return CompletableFuture.completedFuture(transact(reused != null ? reused : open(), request));
            } catch (SQLException refused) {
                return CompletableFuture.completedFuture(TransactionReply.of(
                        Reply.fail("not sent: " + failed(refused).error())));
            }
        }

        private TransactionReply transact(Connection database, TransactionRequest request) {
            var committing = false;
            TransactionReply reply;
            try (var statement = database.createStatement()) {
                for (var sql : begin(request.isolation(), deadline)) {
                    statement.execute(sql);
                }
                if (finalReads) {
                    requirePrimary(statement);
                }
                var reads = execute(database, request);
                committing = true;
                statement.execute("commit");
                var commit = acknowledged(statement);
                reply = commit.outcome() == Op.Outcome.OK
                        ? TransactionReply.committed(reads)
                        : TransactionReply.of(commit);
            } catch (SQLException failure) {
                var state = String.valueOf(failure.getSQLState());
                abort(database, CONFLICT.contains(state));
                // A database that lost the table has lost the keys. Counting that as an error would hide the loss.
                if (finalReads && NO_TABLE.contains(state)) {
                    return TransactionReply.committed(Collections.nCopies(request.reads(), List.of()));
                }
                return TransactionReply.of(
                        committing
                                ? failed(failure)
                                : Reply.fail(failed(failure).error()));
            }
            idle.release(database);
            return reply;
        }

        /** Conflicts are frequent and leave the connection usable. After any other error it may lead to a former primary. */
        private void abort(Connection database, boolean conflict) {
            if (!conflict) {
                IdleConnections.discard(database);
                return;
            }
            try (var statement = database.createStatement()) {
                statement.execute("rollback");
            } catch (SQLException broken) {
                IdleConnections.discard(database);
                return;
            }
            idle.release(database);
        }

        @Override
        public void close() {
            idle.close();
        }
    }
}
