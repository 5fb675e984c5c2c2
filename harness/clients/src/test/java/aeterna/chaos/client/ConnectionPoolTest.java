package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.io.StringReader;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionPoolTest {
    private final FakeTime time = new FakeTime();
    private final ConnectionPool<StringReader> pool = new ConnectionPool<>(Op.Connection.REUSED, false, time);
    private final List<StringReader> checked = new ArrayList<>();

    private StringReader released() {
        var connection = new StringReader("");
        pool.release(connection);
        return connection;
    }

    @Test
    void onlyAConnectionThatWasIdleForOverHalfASecondIsChecked() {
        var connection = released();
        time.pass(Duration.ofMillis(500));
        assertThat(pool.poll(checked::add)).isSameAs(connection);
        assertThat(checked).isEmpty();

        pool.release(connection);
        time.pass(Duration.ofMillis(501));
        assertThat(pool.poll(checked::add)).isSameAs(connection);
        assertThat(checked).containsExactly(connection);
    }

    @Test
    void theClosedConnectionsOfABurstAreSkipped() throws IOException {
        var open = released();
        IntStream.range(0, 10).forEach(any -> released().close());
        time.pass(Duration.ofSeconds(1));

        assertThat(pool.poll(StringReader::ready)).isSameAs(open);
        assertThat(pool.poll(StringReader::ready)).isNull();
    }

    @Test
    void aSilentServerFailsTheRequest() {
        var other = released();
        var silent = released();
        time.pass(Duration.ofSeconds(1));
        var timeout = new SQLException("no answer", new SocketTimeoutException());

        assertThatThrownBy(() -> pool.poll(connection -> {
                    throw timeout;
                }))
                .isSameAs(timeout);
        assertThatThrownBy(silent::ready).hasMessageContaining("closed");
        assertThat(pool.poll(checked::add)).isSameAs(other);
    }
}
