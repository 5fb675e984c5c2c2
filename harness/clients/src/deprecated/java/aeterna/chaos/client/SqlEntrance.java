package aeterna.chaos.client;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** @deprecated use {@link SqlEndpoint} */
@Deprecated
public final class SqlEntrance extends SqlEndpoint {
    /** On a port of 127.0.0.1. */
    public SqlEntrance(String name, int port, SqlEndpoint.Login login) {
        super(name, "127.0.0.1:" + port, login);
    }

    /** On a port of 127.0.0.1. */
    public SqlEntrance(String name, int port, Login login) {
        this(name, port, login, true);
    }

    private SqlEntrance(String name, int port, Login login, boolean writable) {
        super(
                name,
                "127.0.0.1:" + port,
                new SqlEndpoint.Login(login.user(), login.password(), login.database()),
                writable,
                Timeouts.QUESTION,
                Optional.empty());
    }

    /** A read-only endpoint on a port of 127.0.0.1. */
    public static SqlEntrance toStandbys(String name, int port, Login login) {
        return new SqlEntrance(name, port, login, false);
    }

    /** The earlier name of {@link SqlEndpoint.Login}. */
    public record Login(String user, String password, String database) {}

    /** Use {@link #deleteAll}. */
    public void forget() throws SQLException {
        deleteAll();
    }

    @Override
    public Map<String, Integer> kept(String prefix) throws SQLException {
        return storedKeys(prefix);
    }
}
