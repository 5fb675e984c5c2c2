package aeterna.chaos.workload;

import aeterna.chaos.model.ClientOrigin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** What one client of a finished experiment left in its store, and a way to read the keys of any experiment. */
public interface WrittenData {

    /** The value of a key that is only inserted. */
    long PRESENT = 1;

    /** The client's name, which is the same in each experiment. */
    String client();

    /** Whether one client of that origin inserted the keys. */
    default boolean insertedFrom(ClientOrigin origin) {
        return false;
    }

    /** Whether its keys hold numbers, and are overwritten and deleted. */
    boolean overwritten();

    /** Whether the store may have deleted a key by that moment, by design. */
    default boolean expired(long acknowledged, long moment) {
        return false;
    }

    /** The acknowledged keys in their order, without those that the read-back found wrong. */
    List<LedgerKey> expected();

    /** The keys that must keep their values although the client is still running. */
    default List<LedgerKey> soFar() {
        return List.of();
    }

    /** The key as the archive keeps it: with its saved value, which the client then forgets. */
    default LedgerKey handOver(LedgerKey key) {
        return key;
    }

    /** Returns an archived key's saved value to the client, so that it can read the key. */
    default void recall(LedgerKey key) {}

    /** Whether one read finds none of these keys wrong. */
    default boolean holds(List<LedgerKey> keys) throws Exception {
        keys.forEach(this::recall);
        var answers = new ConcurrentHashMap<String, Long>();
        read(keys.stream().map(LedgerKey::key).toList(), answers::put);
        if (answers.isEmpty()) {
            throw new IOException("no old key of " + client() + " could be read");
        }
        return keys.stream()
                .allMatch(
                        key -> !answers.containsKey(key.key()) || key.allowed().contains(answers.get(key.key())));
    }

    /** Reads keys from the store, and passes on each definite answer. It may leave keys for the next call. */
    void read(List<String> keys, BiConsumer<String, Long> answers) throws Exception;

    /** Frees what the client remembers about this experiment's keys. */
    default void forget() {}
}
