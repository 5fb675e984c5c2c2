package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Optional;

/**
 * An endpoint of a custom stack. Its writes and read-back come from the stack file, so they are verified before any fault is injected.
 */
public interface CustomEndpoint extends Endpoint {
    /** The start of every key that a client writes. */
    String KEY_PREFIX = "chaos-";

    /** The error of a proof whose value was not found, as happens for a while behind a lagging replica. */
    String NOT_FOUND = "the read-back does not contain the written value";

    /** The error of a proof whose record came back without its value. */
    String WRONG_VALUE = "the read-back finds the record, but not its ${value}: use a read that returns it unchanged";

    /** The error of a proof whose read-back cannot tell written values from others. */
    String FINDS_ANYTHING = "the read-back contains values that were never written";

    /** The error of a proof whose read-back takes one key for another. */
    String FINDS_PREFIX =
            "the read-back reports a prefix of a written value as stored: use a read that matches the whole value";

    /** Writes a value and {@linkplain #confirm confirms} it. */
    default Reply prove(String written, String neverWritten) {
        try (var session = open(Op.Connection.NEW)) {
            var reply = session.write(written, timeout());
            return reply.error().isEmpty()
                    ? confirm(written, neverWritten)
                    : Reply.fail("the write was refused: " + reply.error());
        } catch (Exception failed) {
            return Reply.fail(String.valueOf(failed.getMessage()));
        }
    }

    /** Checks that a written value is found, and that neither a prefix of it nor a value that was never written is. */
    default Reply confirm(String written, String neverWritten) {
        var prefix = written.substring(0, written.length() - 1);
        try {
            var found = storedKeys(prefix);
            if (!found.containsKey(written)) {
                return Reply.fail(NOT_FOUND);
            }
            if (neverWritten.startsWith(prefix) ? found.containsKey(neverWritten) : has(neverWritten)) {
                return Reply.fail(FINDS_ANYTHING);
            }
            return found.containsKey(prefix) ? Reply.fail(FINDS_PREFIX) : Reply.ok("", 0);
        } catch (Exception failed) {
            return Reply.fail(String.valueOf(failed.getMessage()));
        }
    }

    /** How long a single request of a steady check may take. */
    default Duration timeout() {
        return Timeouts.QUESTION;
    }

    /** Whether the key is stored, regardless of its writer. */
    default boolean has(String key) throws Exception {
        return storedKeys(key).containsKey(key);
    }

    /** How this client's writes could stop the server's replication, and how to avoid that. It writes no test data. */
    default Optional<String> replicationRisk() throws Exception {
        return Optional.empty();
    }

    /** How this client's writes could make the server evict the application's data. It writes no test data. */
    default Optional<String> evictionRisk() throws Exception {
        return Optional.empty();
    }

    /** Deletes the clients' earlier writes, if they have their own table or key prefix. */
    default void deleteAll() throws Exception {}

    /** Like {@link #deleteAll}, but also removes the tables or topics that the clients created. No client runs afterwards. */
    default void removeTestData() throws Exception {
        deleteAll();
    }

    /** Closes the connections that it keeps outside its sessions. It is not used afterwards. */
    default void release() {}

    /** A lookup at one pod that shares what this endpoint knows about its keys; empty if a new endpoint at that address does as well. */
    default Optional<KeyLookup> lookupAt(String address) {
        return Optional.empty();
    }
}
