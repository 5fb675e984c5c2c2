package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LambdaEndpointTest {
    @Test
    void aReadThatCannotTellKeysApartIsRefused() {
        assertThat(Endpoint.of("echo", key -> key, Optional::of).ping().error()).contains("never written");
        assertThat(Endpoint.of("blind", key -> 1, id -> Optional.of("{}"))
                        .ping()
                        .error())
                .contains("does not return");
    }

    @Test
    void aFailedAssertionIsNeitherAnAcknowledgementNorALoss() throws Exception {
        var rows = new ArrayList<String>();
        var down = new AtomicBoolean();
        var endpoint = Endpoint.of(
                "api",
                key -> {
                    assertThat(down).isFalse();
                    rows.add(key);
                    return rows.size() - 1;
                },
                id -> {
                    assertThat(down).isFalse();
                    return Optional.of(rows.get(Integer.parseInt(id)));
                });
        var session = endpoint.open(Op.Connection.NEW);
        session.write("k-1", Duration.ZERO);
        down.set(true);

        assertThat(session.write("k-2", Duration.ZERO).outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        assertThatThrownBy(() -> endpoint.storedKeys("k-")).isInstanceOf(IOException.class);
        down.set(false);
        assertThat(endpoint.storedKeys("k-")).containsOnlyKeys("k-1");
        rows.set(1, rows.get(0));
        assertThat(session.readKey("k-1", Duration.ZERO).readResult()).isEqualTo(Op.ReadResult.WRONG);
    }
}
