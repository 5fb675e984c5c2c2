package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Op;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * An address of the stack that clients read from and write to. {@code toString} returns its name in reports, such as {@code api}.
 * Implement it to test a protocol that the harness does not support. Implementations must be thread-safe.
 */
@API(status = STABLE)
public interface Endpoint {
    /**
     * A client from your own code, for {@code AckedWrites.to}. Both functions are called from many threads, and must not retry.
     * An exception or a failed assertion is a failed request.
     *
     * <pre>Endpoint.of("orders", key -> api.create(key).id(), id -> api.find(id).map(Order::title))</pre>
     */
    static Endpoint of(String name, RecordWriter write, RecordReader read) {
        return new LambdaEndpoint(name, write, read);
    }

    /** Stores a record. */
    @FunctionalInterface
    interface RecordWriter {
        /**
         * Stores a record that contains the key, and returns the id by which it can be read. That may be the key itself.
         *
         * @throws Exception if the write was not acknowledged
         */
        Object write(String key) throws Exception;
    }

    /** Reads a record. */
    @FunctionalInterface
    interface RecordReader {
        /**
         * Returns the record's text, or the field that has its key. Empty means that the service answered "not found".
         *
         * @throws Exception if the service gave no definite answer
         */
        Optional<String> read(String id) throws Exception;
    }

    /**
     * Prepares the storage for writes, such as a table, and opens a session.
     *
     * @param connection whether each request opens a new connection or reuses one
     * @throws Exception if the storage cannot be prepared
     */
    ClientSession open(Op.Connection connection) throws Exception;

    /**
     * Reads back the written keys with this prefix, each with its number of copies.
     *
     * @throws Exception if the keys cannot be read
     */
    Map<String, Integer> storedKeys(String prefix) throws Exception;

    /**
     * Like {@link #storedKeys(String)}, with hints for an endpoint that needs one request for each key.
     *
     * @param wanted the keys that matter; the result may contain others
     * @param concurrency the most requests to have in flight
     */
    default Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return storedKeys(prefix);
    }

    /** The name of a request in reports, such as {@code GET /keys/{key}}, without secrets; empty to use the client's name. */
    @API(status = INTERNAL)
    default String describe(ClientOperation operation) {
        return "";
    }

    /** Looks keys up on whichever replica a new connection reaches; empty if the endpoint cannot. */
    @API(status = INTERNAL)
    default Optional<KeyLookup> lookup() {
        return Optional.empty();
    }

    /** What its writes have saved for their reads; empty if a key is all that a read needs. */
    @API(status = INTERNAL)
    default Optional<SavedValues> savedValues() {
        return Optional.empty();
    }

    /** Its replicas; empty if single replicas cannot be reached. It connects on first use, and the caller closes it. */
    @API(status = INTERNAL)
    default Optional<Replicas> replicas() {
        return Optional.empty();
    }

    /** Its consuming side; empty unless its writes are messages. */
    @API(status = INTERNAL)
    default Optional<MessageQueue> queue() {
        return Optional.empty();
    }

    /** Whether a key stays in the store once it was read, so that later experiments can look for it. */
    @API(status = INTERNAL)
    default boolean keepsKeys() {
        return queue().map(MessageQueue::retainsMessages).orElse(true);
    }

    /** Frees what it remembers in order to read these keys back. The store keeps them, and {@link #lookup} still finds them. */
    @API(status = INTERNAL)
    default void forget(String prefix) {}

    /** The limits of its protocol. */
    @API(status = INTERNAL)
    default EndpointTraits traits() {
        return EndpointTraits.DEFAULT;
    }

    /** The endpoint and place that its clients record. */
    @API(status = INTERNAL)
    default ClientOrigin clientOrigin() {
        return ClientOrigin.of(toString());
    }

    /** Its keys for the consistency checks; empty if the protocol has none. */
    @API(status = INTERNAL)
    default Optional<RegisterStore> registers() {
        return Optional.empty();
    }

    /** Its calls of an OpenAPI document's operations; empty unless it is an HTTP client. */
    @API(status = INTERNAL)
    default Optional<ApiCalls> apiCalls() {
        return Optional.empty();
    }

    /** Its transactions; empty if the protocol has none. */
    @API(status = INTERNAL)
    default Optional<TransactionStore> transactions() {
        return Optional.empty();
    }

    /** Sends one read-only request over a new connection, to check that the endpoint is reachable. */
    Reply ping();
}
