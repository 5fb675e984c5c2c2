package aeterna.chaos.client;

import aeterna.chaos.model.SqlIsolation;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** Transactions in PostgreSQL. */
final class PostgresTransactions extends JdbcTransactions {
    private final SqlEndpoint endpoint;

    public PostgresTransactions(SqlEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public void prepare() throws SQLException {
        endpoint.createTable(TABLE, "create table if not exists " + TABLE + " (k text primary key, v text not null)");
    }

    @Override
    protected Connection connect(Duration deadline) throws SQLException {
        return endpoint.connect(deadline, Timeouts.connect(deadline));
    }

    /** Nothing is set for the session, which a transaction pooler shares with other clients. */
    @Override
    protected List<String> begin(SqlIsolation isolation, Duration deadline) {
        return List.of("begin isolation level " + isolation.sql() + "; set local lock_timeout = " + deadline.toMillis()
                + "; set local idle_in_transaction_session_timeout = " + deadline.toMillis());
    }

    @Override
    protected String onConflict() {
        return "on conflict (k) do update set";
    }

    @Override
    protected String replicaQuery() {
        return "select pg_is_in_recovery()";
    }

    @Override
    protected Reply failed(SQLException failure) {
        return SqlEndpoint.failed(failure);
    }

    @Override
    protected Reply acknowledged(Statement commit) throws SQLException {
        return SqlEndpoint.acknowledged(commit, "", 0);
    }
}
