package aeterna.chaos.client;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Registers as rows of a PostgreSQL table. Each operation is one statement in its own transaction. */
record SqlRegisters(SqlEndpoint endpoint) implements RegisterStore {
    public static final String TABLE = "chaos_register";

    private static final String UNDEFINED_TABLE = "42P01";

    @Override
    public void prepare() throws SQLException {
        endpoint.createTable(
                TABLE, "create table if not exists " + TABLE + " (key text primary key, value bigint not null)");
    }

    @Override
    public RegisterConnection connect(Duration deadline) throws SQLException {
        return new SqlRegisterConnection(endpoint.connect(deadline, Timeouts.connect(deadline)));
    }

    @Override
    public RegisterStore at(String address) {
        return new SqlRegisters(endpoint.at(address));
    }

    private record SqlRegisterConnection(Connection database) implements RegisterConnection {
        @Override
        public RegisterReply send(RegisterRequest request) {
            try {
                if (request.deletes()) {
                    return delete(request.key());
                }
                return request.reads() ? read(request.key()) : change(request);
            } catch (SQLException failure) {
                // An instance that lost the table has lost the key. Counting that as an error would hide the loss.
                return request.reads() && UNDEFINED_TABLE.equals(failure.getSQLState())
                        ? RegisterReply.read(KeyOp.ABSENT)
                        : RegisterReply.of(SqlEndpoint.failed(failure));
            }
        }

        private RegisterReply read(String key) throws SQLException {
            try (var select = database.prepareStatement("select value from " + TABLE + " where key = ?")) {
                select.setString(1, key);
                try (var row = select.executeQuery()) {
                    if (!row.next()) {
                        return RegisterReply.read(KeyOp.ABSENT);
                    }
                    return RegisterReply.read(row.getLong(1) > 0 ? row.getLong(1) : KeyOp.GARBLED);
                }
            }
        }

        private RegisterReply delete(String key) throws SQLException {
            try (var statement = database.prepareStatement("delete from " + TABLE + " where key = ?")) {
                statement.setString(1, key);
                return statement.executeUpdate() == 0
                        ? RegisterReply.stored(false)
                        : RegisterReply.of(SqlEndpoint.acknowledged(statement, "", 0));
            }
        }

        private RegisterReply change(RegisterRequest request) throws SQLException {
            var compares = request.function() == KeyFunction.CAS;
            var sql = compares
                    ? "update " + TABLE + " set value = ? where key = ? and value = ?"
                    : "insert into " + TABLE
                            + " (value, key) values (?, ?) on conflict (key) do update set value = excluded.value";
            try (var statement = database.prepareStatement(sql)) {
                statement.setLong(1, request.value());
                statement.setString(2, request.key());
                if (compares) {
                    statement.setLong(3, request.expected());
                }
                return statement.executeUpdate() == 0 && compares
                        ? RegisterReply.stored(false)
                        : RegisterReply.of(SqlEndpoint.acknowledged(statement, "", 0));
            }
        }

        @Override
        public void close() {
            IdleConnections.discard(database);
        }
    }
}
