package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.RegisterStore;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointRegistersTest {
    private final RegisterConnector connector =
            new EndpointRegisters(new CountingStore(), Duration.ofSeconds(1)).connect(Op.Connection.REUSED, null);
    private Supplier<RegisterReply> response;
    private int open;

    private void send(Supplier<RegisterReply> reply) {
        response = reply;
        connector.send(RegisterRequest.read("k")).toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestThatEndsAfterItsSuccessorLeavesNoConnection(boolean answered) {
        send(() -> {
            send(() -> RegisterReply.read(1));
            return answered ? RegisterReply.read(1) : RegisterReply.of(Reply.fail("timeout"));
        });
        assertThat(open).isOne();
        connector.close();
        assertThat(open).isZero();
    }

    @Test
    void aDriverThatThrowsLeavesNoConnection() {
        assertThatIllegalStateException()
                .isThrownBy(() -> send(() -> {
                    throw new IllegalStateException();
                }));
        assertThat(open).isZero();
    }

    private final class CountingStore implements ForwardingEndpoint, RegisterStore {
        @Override
        public Endpoint delegate() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<RegisterStore> registers() {
            return Optional.of(this);
        }

        @Override
        public void prepare() {}

        @Override
        public RegisterStore at(String address) {
            return this;
        }

        @Override
        public RegisterConnection connect(Duration deadline) {
            open++;
            return new RegisterConnection() {
                @Override
                public RegisterReply send(RegisterRequest request) {
                    return response.get();
                }

                @Override
                public void close() {
                    open--;
                }
            };
        }
    }
}
