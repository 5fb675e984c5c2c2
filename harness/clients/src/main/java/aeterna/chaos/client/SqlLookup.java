package aeterna.chaos.client;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks keys up on the PostgreSQL instance that a new connection reaches, which may be a standby. */
record SqlLookup(SqlEndpoint endpoint, Duration timeout) implements KeyLookup {
    static final String UNDEFINED_TABLE = "42P01";

    @Override
    public Map<String, Boolean> find(List<String> keys) throws SQLException {
        var answers = new HashMap<String, Boolean>();
        keys.forEach(key -> answers.put(key, false));
        try (var database = endpoint.connect(timeout, Timeouts.CONNECT);
                var statement =
                        database.prepareStatement("select key from " + SqlEndpoint.TABLE + " where key = any (?)")) {
            statement.setObject(1, keys.toArray(String[]::new));
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    answers.put(rows.getString(1), true);
                }
            }
        } catch (SQLException failed) {
            // An instance that came back empty lacks the table too.
            if (!UNDEFINED_TABLE.equals(failed.getSQLState())) {
                throw failed;
            }
        }
        return answers;
    }
}
