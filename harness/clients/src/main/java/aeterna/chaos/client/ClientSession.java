package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/** The requests of one client. Each request blocks, and releases its connection before it returns. Thread-safe. */
@API(status = STABLE)
public interface ClientSession extends AutoCloseable {
    /** Writes a new key, without retries. {@code within} is the timeout. */
    Reply write(String key, Duration within);

    /** Reads a value that always exists. {@code within} is the timeout. */
    Reply read(Duration within);

    /**
     * Reads a key that was written, and returns {@link Reply#found}, {@link Reply#wrong} or a failure. By default it is any read, whose
     * answer is not checked.
     */
    default Reply readKey(String key, Duration within) {
        return read(within);
    }

    /** Writes a key that will not be read back. */
    @API(status = INTERNAL)
    default Reply writeUnchecked(String key, Duration within) {
        return write(key, within);
    }

    /** The fault is about to be injected. The session may report to the listener until it is closed. */
    @API(status = INTERNAL)
    default void endBaseline(ClientNotices notices) {}

    /** The connections of its requests, if the protocol shows them. */
    @API(status = INTERNAL)
    default Optional<LocalPorts> localPorts() {
        return Optional.empty();
    }

    /** Passes on the result of a request. A simulated session cannot block, so it completes the stage later instead. */
    @API(status = INTERNAL)
    default CompletionStage<Reply> deliver(Reply reply) {
        return CompletableFuture.completedFuture(reply);
    }

    @Override
    void close();
}
