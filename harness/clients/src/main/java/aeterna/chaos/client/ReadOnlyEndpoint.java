package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** An endpoint whose protocol cannot write. Its ping is a read over a new connection. */
public abstract class ReadOnlyEndpoint implements CustomEndpoint {
    private final String name;
    private final Duration timeout;

    /** @param deadline the client's deadline: {@link #ping} waits at least that long */
    protected ReadOnlyEndpoint(String name, Duration deadline) {
        this.name = name;
        timeout = Timeouts.question(deadline);
    }

    @Override
    public abstract ClientSession open(Op.Connection connection);

    /** A session that refuses writes. */
    protected final ClientSession session(String protocol, Function<Duration, Reply> read, Runnable close) {
        return session(protocol, read, close, Optional.empty());
    }

    /** The same, for a protocol that shows its connections. */
    protected final ClientSession session(
            String protocol, Function<Duration, Reply> read, Runnable close, Optional<LocalPorts> ports) {
        return new ClientSession() {
            @Override
            public Optional<LocalPorts> localPorts() {
                return ports;
            }

            @Override
            public Reply write(String key, Duration within) {
                throw new IllegalStateException(name + " is a " + protocol + " client, which cannot write");
            }

            @Override
            public Reply read(Duration within) {
                return read.apply(within);
            }

            @Override
            public void close() {
                close.run();
            }
        };
    }

    @Override
    public final Map<String, Integer> storedKeys(String prefix) {
        return Map.of();
    }

    @Override
    public final Duration timeout() {
        return timeout;
    }

    @Override
    public final Reply ping() {
        try (var session = open(Op.Connection.NEW)) {
            return session.read(timeout);
        }
    }

    @Override
    public final String toString() {
        return name;
    }
}
