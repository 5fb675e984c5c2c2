package aeterna.chaos.driver.mysql;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.client.TlsSettings;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;

/** Opens connections to one address with a client's settings. Thread-safe. */
final class MySqlServer {
    /** For statements outside a client's schedule, such as a read-back. */
    static final Duration LISTING = Duration.ofSeconds(20);

    private static final String OWNER = "aeterna-chaos";

    private final EndpointSpec client;
    private final Optional<SSLSocketFactory> tls;
    private final Map<String, String> variables;
    private final boolean createsDatabase;

    MySqlServer(EndpointSpec client) {
        this(client, client.get(MySqlProtocol.CREATE_DATABASE));
    }

    private MySqlServer(EndpointSpec client, boolean createsDatabase) {
        this.client = client;
        this.createsDatabase = createsDatabase;
        tls = client.tls().map(TlsSettings::socketFactory);
        variables = client.find(MySqlProtocol.SESSION_VARIABLES).orElse(Map.of());
    }

    EndpointSpec client() {
        return client;
    }

    /** A server that may be a replica, where creating the database would break replication. */
    MySqlServer at(String address) {
        return new MySqlServer(client.at(address), false);
    }

    /** A connection in autocommit mode. {@code socketTimeout} limits the login and each later response. */
    Connection connect(Duration socketTimeout) throws SQLException {
        try {
            return connect(socketTimeout, client.path());
        } catch (SQLException failure) {
            if (!createsDatabase || failure.getErrorCode() != MySqlErrors.UNKNOWN_DATABASE) {
                throw failure;
            }
        }
        try (var database = connect(socketTimeout, "")) {
            onPrimary(database, () -> update(database, "create database if not exists `" + client.path() + "`"));
        }
        return connect(socketTimeout, client.path());
    }

    private Connection connect(Duration socketTimeout, String name) throws SQLException {
        var login = client.credentials().orElseThrow();
        var settings = new Properties();
        settings.setProperty("user", login.username());
        settings.setProperty("password", login.password());
        settings.setProperty("connectTimeout", String.valueOf(millis(socketTimeout)));
        settings.setProperty("socketTimeout", String.valueOf(millis(socketTimeout)));
        settings.setProperty("autocommit", "true");
        settings.setProperty("useServerPrepStmts", "false");
        settings.setProperty("allowLocalInfile", "false");
        settings.setProperty("permitRedirect", "false");
        // Without TLS, caching_sha2_password needs the server's key for the first login after each restart.
        settings.setProperty("allowPublicKeyRetrieval", "true");
        settings.setProperty("sslMode", "disable");
        tls.ifPresent(sockets -> MySqlTls.enable(settings, sockets));
        Connection database = Driver.connect(Configuration.parse("jdbc:mariadb://" + address() + "/" + name, settings));
        try {
            for (var variable : variables.entrySet()) {
                set(database, variable.getKey(), variable.getValue());
            }
            return database;
        } catch (SQLException failure) {
            IdleConnections.discard(database);
            throw failure;
        }
    }

    /** An IP address, because the driver would send a host name by SNI in place of the configured one. */
    private String address() throws SQLException {
        var address = URI.create("//" + client.address());
        try {
            var host = InetAddress.getByName(address.getHost()).getHostAddress();
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
        } catch (UnknownHostException unknown) {
            throw new SQLException("cannot resolve " + unknown.getMessage(), unknown);
        }
    }

    /**
     * A connection whose reads wait until a member of Galera or Group Replication has applied all earlier commits. It starts in a
     * transaction: after a variable that ProxySQL does not track is set, it refuses a select that its rules would send to a replica.
     */
    Connection connectSynchronized(Duration socketTimeout) throws SQLException {
        var database = connect(socketTimeout);
        try {
            if (allowsDirtyReads(database)) {
                set(database, "wsrep_dirty_reads", "0");
            }
            setIfKnown(database, "wsrep_sync_wait", "7");
            setIfKnown(database, "group_replication_consistency", "BEFORE");
            // A server-wide limit would truncate a read-back silently.
            set(database, "sql_select_limit", String.valueOf(Long.MAX_VALUE));
            update(database, "begin");
            return database;
        } catch (SQLException failure) {
            IdleConnections.discard(database);
            throw failure;
        }
    }

    private static boolean allowsDirtyReads(Connection database) throws SQLException {
        try (var statement = database.createStatement();
                var rows = statement.executeQuery("show session variables like 'wsrep_dirty_reads'")) {
            return rows.next() && !rows.getString(2).equals("OFF");
        }
    }

    /** Looks before it creates: in Galera, even DDL that changes nothing aborts the transactions on that table. */
    void createTable(String table, String columns) throws SQLException {
        try (var database = connectSynchronized(LISTING)) {
            if (!exists(database, table)) {
                onPrimary(
                        database,
                        () -> update(
                                database,
                                "create table if not exists " + table + " (" + columns + ") engine = InnoDB comment = '"
                                        + OWNER + "'"));
            }
        }
    }

    /** Whether {@link #createTable} made the table, and not the database's owner. */
    static boolean created(Connection database, String table) throws SQLException {
        var sql =
                "select table_comment from information_schema.tables where table_schema = database() and table_name = ?";
        return select(database, sql, table).contains(OWNER);
    }

    static boolean exists(Connection database, String table) throws SQLException {
        return orIfNoTable(false, () -> {
            select(database, "select 1 from " + table + " limit 1");
            return true;
        });
    }

    /** Runs statements unless the server is a replica. After a failure the connection must be closed. */
    static <T> T onPrimary(Connection database, SqlCall<T> statements) throws SQLException {
        if (beginOnPrimary(database).isEmpty()) {
            throw new SQLException("the server is a read-only replica, which may lag");
        }
        var result = statements.call();
        update(database, "commit");
        return result;
    }

    /**
     * Starts a transaction, which a proxy that splits reads from writes sends to the primary.
     *
     * @return the server's host name; empty if it is read-only
     */
    static Optional<String> beginOnPrimary(Connection database) throws SQLException {
        update(database, "begin");
        return select(database, "select @@read_only").get(0).matches("0|OFF")
                ? Optional.of(select(database, "select @@hostname").get(0))
                : Optional.empty();
    }

    /** A server that lost a table has lost its rows. Counting that as an error would hide the loss. */
    static <T> T orIfNoTable(T empty, SqlCall<T> query) throws SQLException {
        try {
            return query.call();
        } catch (SQLException failure) {
            if (MySqlErrors.missingTable(failure)) {
                return empty;
            }
            throw failure;
        }
    }

    /** The first column of each row. */
    static List<String> select(Connection database, String sql, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql);
                var rows = bind(statement, values).executeQuery()) {
            var column = new ArrayList<String>();
            while (rows.next()) {
                column.add(rows.getString(1));
            }
            return column;
        }
    }

    /** The number of rows that the statement matched. */
    static int update(Connection database, String sql, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql)) {
            return bind(statement, values).executeUpdate();
        }
    }

    /** At least 1, because 0 disables a timeout. */
    static int millis(Duration time) {
        return Math.toIntExact(Math.max(1, time.toMillis()));
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (var i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** The server rejects a quoted number or boolean. */
    private static void set(Connection database, String name, String value) throws SQLException {
        if (value.matches("(?i)-?\\d+(\\.\\d+)?|true|false")) {
            update(database, "set session " + name + " = " + value);
        } else {
            update(database, "set session " + name + " = ?", value);
        }
    }

    private static void setIfKnown(Connection database, String name, String value) throws SQLException {
        try {
            set(database, name, value);
        } catch (SQLException failure) {
            if (failure.getErrorCode() != MySqlErrors.UNKNOWN_VARIABLE) {
                throw failure;
            }
        }
    }

    @FunctionalInterface
    interface SqlCall<T> {
        T call() throws SQLException;
    }
}
