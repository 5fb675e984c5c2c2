package aeterna.chaos.driver.mysql;

import static aeterna.chaos.client.SqlEndpoint.TABLE;
import static aeterna.chaos.driver.mysql.MySqlServer.LISTING;
import static aeterna.chaos.driver.mysql.MySqlServer.onPrimary;
import static aeterna.chaos.driver.mysql.MySqlServer.orIfNoTable;
import static aeterna.chaos.driver.mysql.MySqlServer.select;
import static aeterna.chaos.driver.mysql.MySqlServer.update;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.ConnectionPool;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.JdbcTransactions;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.client.TransactionStore;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A MySQL or MariaDB endpoint. A write inserts a row in autocommit mode. After a timeout the client closes its connection and never kills
 * the statement, because a killed wait for a semisynchronous replica can be reported as a commit.
 */
record MySqlEndpoint(MySqlServer server, Clock clock) implements CustomEndpoint {
    private static final int KEYS_PER_QUERY = 1000;
    private static final List<String> TABLES = List.of(TABLE, MySqlRegisters.TABLE, JdbcTransactions.TABLE);

    @Override
    public ClientSession open(Op.Connection connection) throws SQLException {
        // Clusters require a primary key. Keys are not unique, so that a write that a proxy repeats can be detected.
        server.createTable(TABLE, "id bigint auto_increment primary key, `key` varbinary(255) not null, index (`key`)");
        return new MySqlSession(
                server, new ConnectionPool<>(connection, server.client().get(ClientKeys.RECONNECT_ON_ERROR), clock));
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws SQLException {
        var sql = "select `key` from " + TABLE + " where `key` like ? escape '!'";
        var pattern = prefix.replaceAll("[!%_]", "!$0") + "%";
        try (var database = server.connectSynchronized(LISTING)) {
            var keys = new TreeMap<String, Integer>();
            onPrimary(database, () -> orIfNoTable(List.<String>of(), () -> select(database, sql, pattern)))
                    .forEach(key -> keys.merge(key, 1, Integer::sum));
            return keys;
        }
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return Optional.of(keys -> {
            var answers = new HashMap<String, Boolean>();
            keys.forEach(key -> answers.put(key, false));
            orIfNoTable(List.<String>of(), () -> storedAmong(keys)).forEach(key -> answers.put(key, true));
            return answers;
        });
    }

    private List<String> storedAmong(List<String> keys) throws SQLException {
        try (var database = server.at(server.client().address()).connectSynchronized(LISTING)) {
            var stored = new ArrayList<String>();
            for (var from = 0; from < keys.size(); from += KEYS_PER_QUERY) {
                var batch = keys.subList(from, Math.min(keys.size(), from + KEYS_PER_QUERY));
                var sql = "select `key` from " + TABLE + " where `key` in (?" + ", ?".repeat(batch.size() - 1) + ")";
                stored.addAll(select(database, sql, batch.toArray()));
            }
            return stored;
        }
    }

    @Override
    public Optional<RegisterStore> registers() {
        return Optional.of(new MySqlRegisters(server));
    }

    @Override
    public Optional<TransactionStore> transactions() {
        return Optional.of(new MySqlTransactions(server));
    }

    /** A connection can outlive a failover, and then leads to a replica. */
    @Override
    public Optional<String> replicationRisk() throws SQLException {
        try (var database = server.connect(timeout())) {
            var risky = select(database, "select @@log_bin").get(0).matches("1|ON")
                    && select(database, "show grants").stream().anyMatch(MySqlEndpoint::overridesReadOnly);
            return risky
                    ? Optional.of(
                            "its user may write to read-only replicas, where a row conflicts with those of the primary."
                                    + " Use an account without administrative privileges")
                    : Optional.empty();
        }
    }

    static boolean overridesReadOnly(String grant) {
        return grant.matches(
                "(?s)GRANT .*\\b(ALL PRIVILEGES|SUPER|READ_ONLY ADMIN|CONNECTION_ADMIN)\\b.* ON \\*\\.\\* .*");
    }

    /** The tables stay, because a new one would reach the other members only after the first requests. */
    @Override
    public void deleteAll() throws SQLException {
        try (var database = server.connectSynchronized(LISTING)) {
            for (var table : TABLES) {
                onPrimary(database, () -> empty(database, table));
            }
        }
    }

    @Override
    public void removeTestData() throws SQLException {
        try (var database = server.at(server.client().address()).connectSynchronized(LISTING)) {
            for (var table : TABLES) {
                // The rows go first, because the user may lack the DROP privilege.
                onPrimary(database, () -> empty(database, table));
                onPrimary(
                        database,
                        () -> MySqlServer.created(database, table) ? update(database, "drop table " + table) : 0);
            }
        }
    }

    private static int empty(Connection database, String table) throws SQLException {
        return orIfNoTable(0, () -> update(database, "delete from " + table));
    }

    @Override
    public Reply ping() {
        try (var database = server.connect(timeout())) {
            // A Galera node without a quorum still answers queries that name no table.
            MySqlServer.exists(database, TABLE);
            return Reply.ok(MySqlServer.beginOnPrimary(database).orElse(""), 0);
        } catch (SQLException failure) {
            return Reply.fail(MySqlErrors.text(failure));
        }
    }

    @Override
    public Duration timeout() {
        return Timeouts.question(server.client().deadline());
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "INSERT" : "SELECT";
    }

    private record MySqlSession(MySqlServer server, ConnectionPool<Connection> idle) implements ClientSession {
        @Override
        public Reply write(String key, Duration within) {
            return send(within, database -> {
                update(database, "insert into " + TABLE + " (`key`) values (?)", key);
                return Reply.ok("", 0);
            });
        }

        @Override
        public Reply read(Duration within) {
            return readKey("", within);
        }

        @Override
        public Reply readKey(String key, Duration within) {
            return send(within, database -> {
                        var rows = select(database, "select `key` from " + TABLE + " where `key` = ?", key);
                        return Reply.ok("", 0).withValue(key, rows.isEmpty() ? null : rows.get(0));
                    })
                    .ofRead();
        }

        private Reply send(Duration within, MySqlRequest request) {
            Connection database;
            try {
                var reused = idle.poll(ConnectionPool::check);
                database = reused != null ? reused : server.connect(within);
            } catch (SQLException refused) {
                return Reply.fail("not sent: " + MySqlErrors.text(refused));
            }
            try {
                database.setNetworkTimeout(Runnable::run, MySqlServer.millis(within));
                var reply = request.send(database);
                idle.release(database);
                return reply;
            } catch (SQLException failure) {
                idle.releaseAfterError(database, ConnectionPool.isBroken(database, failure));
                return MySqlErrors.failed(failure);
            }
        }

        @Override
        public void close() {
            idle.close();
        }
    }

    @FunctionalInterface
    private interface MySqlRequest {
        Reply send(Connection database) throws SQLException;
    }
}
