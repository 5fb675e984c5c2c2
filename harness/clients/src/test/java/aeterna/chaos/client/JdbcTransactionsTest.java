package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.SqlIsolation;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcTransactionsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private static TransactionRequest request(MicroOp... ops) {
        return new TransactionRequest(SqlIsolation.SERIALIZABLE, "k", List.of(ops));
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, 00000, OK, begin insert select commit",
        "insert, 08006, FAIL, begin insert close",
        "select, 42P01, FAIL, begin insert select close",
        "insert, 40001, FAIL, begin insert rollback",
        "commit, 40001, FAIL, begin insert select commit rollback",
        "commit, 08006, UNKNOWN, begin insert select commit close"
    })
    void onlyAnUnansweredCommitIsUnknownAndNothingIsRetried(
            String failing, String state, Outcome outcome, String calls) {
        var database = new ScriptedDatabase(failing, state, false);
        try (var session = database.session(Op.Connection.REUSED, DEADLINE)) {
            var reply =
                    session.run(request(MicroOp.append(1, 2), MicroOp.read(1))).join();

            assertThat(reply.outcome()).isEqualTo(outcome);
            assertThat(reply.reads()).isEqualTo(reply.ok() ? List.of(List.of(1L, MicroOp.GARBLED, 2L)) : List.of());
            assertThat(String.join(" ", database.calls)).isEqualTo(calls);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingTableIsEmptyOnlyOnThePrimary(boolean replica) {
        try (var session = new ScriptedDatabase("select", "42P01", replica).finalSession(DEADLINE)) {
            var reply = session.run(request(MicroOp.read(1))).join();

            assertThat(reply.ok()).isEqualTo(!replica);
            assertThat(reply.reads()).isEqualTo(replica ? List.of() : List.of(List.of()));
        }
    }

    /** Records the first word of each statement, and fails one of them. */
    private static final class ScriptedDatabase extends JdbcTransactions {
        private final List<String> calls = new ArrayList<>();
        private final String failing;
        private final String state;
        private final boolean replica;

        ScriptedDatabase(String failing, String state, boolean replica) {
            this.failing = failing;
            this.state = state;
            this.replica = replica;
        }

        private <T> T fake(Class<T> type) {
            return type.cast(Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        if (arguments != null && arguments[0] instanceof String sql) {
                            calls.add(sql.replaceFirst(" .*", ""));
                            if (sql.startsWith(failing)) {
                                throw new SQLException("planted", state);
                            }
                        } else if (type == Connection.class && method.getName().equals("close")) {
                            calls.add("close");
                        }
                        return switch (method.getName()) {
                            case "createStatement", "prepareStatement", "executeQuery" -> fake(method.getReturnType());
                            case "execute", "next" -> true;
                            case "executeUpdate" -> 1;
                            case "getBoolean" -> replica;
                            case "getString" -> "1 x 2";
                            default -> null;
                        };
                    }));
        }

        @Override
        public void prepare() {
            calls.add("create");
        }

        @Override
        protected Connection connect(Duration deadline) {
            return fake(Connection.class);
        }

        @Override
        protected String replicaQuery() {
            return "show role";
        }

        @Override
        protected List<String> begin(SqlIsolation isolation, Duration deadline) {
            return List.of("begin");
        }

        @Override
        protected String onConflict() {
            return "";
        }

        @Override
        protected Reply failed(SQLException failure) {
            return SqlEndpoint.failed(failure);
        }
    }
}
