package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.postgresql.Driver;
import tools.jackson.databind.json.JsonMapper;

/**
 * A PostgreSQL endpoint. A write inserts a row, and is acknowledged when its transaction commits.
 *
 * <p>Statements are never cancelled, because PostgreSQL reports a cancelled wait for a standby as a successful commit. After a timeout
 * the client closes its connection instead.
 */
@API(status = STABLE)
public class SqlEndpoint implements CustomEndpoint {
    /** The table that clients write to, with the column {@code key}. Keys are not unique, so that duplicated writes can be detected. */
    public static final String TABLE = "chaos_write";

    private static final String CREATE_TABLE = "create table if not exists " + TABLE
            + " (key text not null, at timestamptz not null default now());"
            + " create index if not exists chaos_write_key on " + TABLE + " (key text_pattern_ops)";

    /** The control file shows the old timeline for a while after a promotion; the WAL file that is written to does not. */
    private static final String ORIGIN = "coalesce(host(inet_server_addr()), ''), "
            + "case when pg_is_in_recovery() then 0"
            + " else ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::bigint end";

    private static final Duration LISTING = Duration.ofSeconds(20);

    private final String name;
    private final String url;
    private final Login login;
    private final boolean writable;
    private final boolean reconnectsOnError;
    private final Duration timeout;
    private final Optional<String> tls;

    /**
     * A writable endpoint.
     *
     * @param name the name in reports
     * @param address the primary's host and port, such as {@code 127.0.0.1:30433}
     */
    public SqlEndpoint(String name, String address, Login login) {
        this(name, address, login, true, Timeouts.QUESTION, Optional.empty());
    }

    /** As {@link #SqlEndpoint(String, String, Login)}, with a request deadline and TLS settings. A read-only endpoint creates no table. */
    public SqlEndpoint(
            String name, String address, Login login, boolean writable, Duration deadline, Optional<TlsSettings> tls) {
        this(name, address, login, writable, deadline, tls, false);
    }

    @API(status = INTERNAL)
    public SqlEndpoint(
            String name,
            String address,
            Login login,
            boolean writable,
            Duration deadline,
            Optional<TlsSettings> tls,
            boolean reconnectsOnError) {
        this.reconnectsOnError = reconnectsOnError;
        this.tls = tls.map(JsonMapper.shared()::writeValueAsString);
        this.name = name;
        url = "jdbc:postgresql://" + address + "/" + login.database();
        this.login = login;
        this.writable = writable;
        timeout = Timeouts.question(deadline);
    }

    private SqlEndpoint(SqlEndpoint other, String address) {
        name = other.name;
        url = "jdbc:postgresql://" + address + "/" + other.login.database();
        login = other.login;
        writable = false;
        timeout = other.timeout;
        tls = other.tls;
        reconnectsOnError = other.reconnectsOnError;
    }

    /** A read-only endpoint with the same settings at another host and port. */
    @API(status = INTERNAL)
    public SqlEndpoint at(String address) {
        return new SqlEndpoint(this, address);
    }

    /** A read-only endpoint for standbys. It creates no table. */
    public static SqlEndpoint toStandbys(String name, String address, Login login) {
        return new SqlEndpoint(name, address, login, false, Timeouts.QUESTION, Optional.empty());
    }

    /** An application's credentials. Do not use a superuser, which bypasses the connection limits that applications have. */
    public record Login(String user, String password, String database) {
        /** Omits the password. */
        @Override
        public String toString() {
            return "Login[user=" + user + ", database=" + database + "]";
        }
    }

    @Override
    @API(status = INTERNAL)
    public EndpointTraits traits() {
        return EndpointTraits.DATABASE;
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public ClientSession open(Op.Connection connection) throws SQLException {
        return open(connection, Timekeeper.system());
    }

    ClientSession open(Op.Connection connection, Clock clock) throws SQLException {
        if (writable) {
            createTable(TABLE, CREATE_TABLE);
        }
        return new SqlSession(connection, clock);
    }

    @Override
    @API(status = INTERNAL)
    public Optional<RegisterStore> registers() {
        return writable ? Optional.of(new SqlRegisters(this)) : Optional.empty();
    }

    @Override
    @API(status = INTERNAL)
    public Optional<TransactionStore> transactions() {
        return writable ? Optional.of(new PostgresTransactions(this)) : Optional.empty();
    }

    /** Clients start together, and "if not exists" alone races on the catalog. One message is one transaction. */
    @API(status = INTERNAL)
    public void createTable(String table, String sql) throws SQLException {
        execute("begin; select pg_advisory_xact_lock(hashtext('" + table + "')); " + sql + "; commit");
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws SQLException {
        try (var database = connect(LISTING);
                var statement = database.prepareStatement("select key, count(*), bool_or(pg_is_in_recovery()) from "
                        + TABLE + " where key like ? group by key")) {
            statement.setString(1, prefix.replaceAll("([\\\\%_])", "\\\\$1") + "%");
            var keys = new TreeMap<String, Integer>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    if (rows.getBoolean(3)) {
                        throw new SQLException("the rows came from a standby, which may lag");
                    }
                    keys.put(rows.getString(1), rows.getInt(2));
                }
            }
            return keys;
        } catch (SQLException failed) {
            // A primary that lost the table has lost every key. A standby may only lag.
            if (SqlLookup.UNDEFINED_TABLE.equals(failed.getSQLState()) && isPrimary()) {
                return Map.of();
            }
            throw failed;
        }
    }

    private boolean isPrimary() throws SQLException {
        try (var database = connect(timeout);
                var statement = database.createStatement();
                var row = statement.executeQuery("select " + ORIGIN)) {
            return row.next() && row.getInt(2) != 0;
        }
    }

    @Override
    @API(status = INTERNAL)
    public Optional<String> replicationRisk() throws SQLException {
        try (var database = connect(timeout)) {
            return PostgresPublications.risk(database);
        }
    }

    /** Drops the tables of writes, so that they do not grow from run to run. */
    @Override
    public void deleteAll() throws SQLException {
        execute("drop table if exists " + TABLE + ", " + SqlRegisters.TABLE + ", " + JdbcTransactions.TABLE);
    }

    /** Runs one statement on a new connection. */
    public void execute(String sql) throws SQLException {
        try (var database = connect(LISTING);
                var statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    @API(status = INTERNAL)
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "INSERT" : "SELECT";
    }

    @Override
    @API(status = INTERNAL)
    public Optional<KeyLookup> lookup() {
        return Optional.of(new SqlLookup(this, LISTING));
    }

    @Override
    public Reply ping() {
        try (var database = connect(timeout);
                var statement = database.createStatement();
                var row = statement.executeQuery("select " + ORIGIN)) {
            row.next();
            return Reply.ok(row.getString(1), row.getInt(2));
        } catch (SQLException refused) {
            return Reply.fail(said(refused));
        }
    }

    private Connection connect(Duration socketTimeout) throws SQLException {
        return connect(socketTimeout, Timeouts.CONNECT);
    }

    /** The driver counts in whole seconds; rounding down would give up before the deadline. */
    private static String seconds(Duration time) {
        return String.valueOf(Math.max(1, time.plusMillis(999).toSeconds()));
    }

    @API(status = INTERNAL)
    public Connection connect(Duration socketTimeout, Duration connect) throws SQLException {
        var settings = new Properties();
        settings.setProperty("user", login.user());
        settings.setProperty("password", login.password());
        settings.setProperty("ApplicationName", "aeterna-chaos " + name);
        settings.setProperty("connectTimeout", seconds(connect));
        // Also limits the login. The driver's loginTimeout would leak a thread.
        settings.setProperty("socketTimeout", seconds(socketTimeout));
        settings.setProperty("tcpKeepAlive", "true");
        // Behind a transaction pooler the next transaction may run where a named statement was never prepared.
        settings.setProperty("prepareThreshold", "0");
        // With "require" the driver never falls back to plain text, and leaves verification to the factory.
        settings.setProperty("sslmode", tls.isPresent() ? "require" : "disable");
        tls.ifPresent(json -> {
            settings.setProperty("socketFactory", PromptSockets.class.getName());
            settings.setProperty("sslfactory", TlsSockets.class.getName());
            settings.setProperty("sslfactoryarg", json);
        });
        // The read-back of a long run is one result, so the limit grows with the heap.
        settings.setProperty("maxResultBuffer", "15percent");
        settings.setProperty("gssEncMode", "disable");
        settings.setProperty("targetServerType", "any");
        var connection = new Driver().connect(url, settings);
        return Objects.requireNonNull(connection, "the driver does not accept the URL " + url);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Classifies the failure of a statement that may have been sent. */
    @API(status = INTERNAL)
    public static Reply failed(SQLException failure) {
        return Rejection.certain(failure) ? Reply.fail(said(failure)) : Reply.unknown(said(failure));
    }

    private static String said(SQLException failure) {
        var state = failure.getSQLState();
        return (state == null ? "" : state + " ") + failure.getMessage();
    }

    /** Success, unless PostgreSQL warns that the commit was not replicated. */
    @API(status = INTERNAL)
    public static Reply acknowledged(Statement statement, String instance, int timeline) throws SQLException {
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            if (Objects.requireNonNullElse(warning.getMessage(), "").contains("synchronous replication")) {
                return Reply.unknown("committed, but confirmed by no standby: " + warning.getMessage());
            }
        }
        return Reply.ok(instance, timeline);
    }

    /** Which failures say that a statement certainly had no effect. */
    private static final class Rejection {
        /** PgBouncer has one SQLSTATE for all its errors. These messages mean that no server received the statement. */
        private static final Pattern NEVER_GIVEN_A_SERVER = Pattern.compile(
                "query_wait_timeout|client_login_timeout|cannot connect to server|server login has been failing"
                        + "|no more connections allowed|pgbouncer cannot connect|server_login_retry");

        static boolean certain(SQLException failure) {
            var state = Objects.requireNonNullElse(failure.getSQLState(), "");
            if (state.equals("08P01")) {
                return NEVER_GIVEN_A_SERVER
                        .matcher(Objects.requireNonNullElse(failure.getMessage(), ""))
                        .find();
            }
            // A server that panics, as on a full WAL disk, rolls nothing back: the commit record may have been written.
            if (state.length() != 5 || String.valueOf(failure.getMessage()).startsWith("PANIC")) {
                return false;
            }
            return switch (state.substring(0, 2)) {
                // Data, integrity, privilege, syntax, resource and state errors roll the transaction back.
                case "22", "23", "25", "28", "3D", "42", "53", "55" -> true;
                // Rolled back, except "statement completion unknown".
                case "40" -> !state.equals("40003");
                // A cancellation precedes the commit. A shutdown may also come during the wait for a standby.
                case "57" -> state.equals("57014") || state.equals("57P03");
                // Includes connection failures after the statement was sent.
                default -> false;
            };
        }
    }

    private final class SqlSession implements ClientSession {
        private final ConnectionPool<Connection> idle;

        SqlSession(Op.Connection connection, Clock clock) {
            idle = new ConnectionPool<>(connection, reconnectsOnError, clock);
        }

        @Override
        public Reply write(String key, Duration within) {
            return with(within, database -> {
                try (var insert =
                        database.prepareStatement("insert into " + TABLE + " (key) values (?) returning " + ORIGIN)) {
                    insert.setString(1, key);
                    try (var row = insert.executeQuery()) {
                        row.next();
                        return acknowledged(insert, row.getString(1), row.getInt(2));
                    }
                }
            });
        }

        @Override
        public Reply read(Duration within) {
            return select(within, "select " + ORIGIN);
        }

        @Override
        public Reply readKey(String key, Duration within) {
            return select(within, "select " + ORIGIN + ", max(key) from " + TABLE + " where key = ?", key);
        }

        private Reply select(Duration within, String sql, String... values) {
            return with(within, database -> {
                        try (var statement = database.prepareStatement(sql)) {
                            for (var i = 0; i < values.length; i++) {
                                statement.setString(i + 1, values[i]);
                            }
                            try (var row = statement.executeQuery()) {
                                row.next();
                                var reply = Reply.ok(row.getString(1), row.getInt(2));
                                return values.length == 0 ? reply : reply.withValue(values[0], row.getString(3));
                            }
                        }
                    })
                    .ofRead();
        }

        private Reply with(Duration within, SqlRequest sqlRequest) {
            Connection database;
            try {
                var reused = idle.poll(ConnectionPool::check);
                database = reused != null ? reused : connect(within, Timeouts.connect(within));
            } catch (SQLException refused) {
                return Reply.fail("not sent: " + said(refused));
            }
            try {
                var reply = sqlRequest.ask(database);
                idle.release(database);
                return reply;
            } catch (SQLException failure) {
                idle.releaseAfterError(database, ConnectionPool.isBroken(database, failure));
                return failed(failure);
            }
        }

        @Override
        public void close() {
            idle.close();
        }
    }

    @FunctionalInterface
    private interface SqlRequest {
        Reply ask(Connection database) throws SQLException;
    }
}
