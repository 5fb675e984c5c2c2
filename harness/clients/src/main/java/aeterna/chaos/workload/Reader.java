package aeterna.chaos.workload;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.SavedValues;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a client's writes back at the end of a run. */
@FunctionalInterface
public interface Reader {
    /**
     * Finds every key with the prefix, on every instance that must or may have it.
     *
     * @throws Exception if an instance could not be read; the runner retries
     */
    List<Found> read(String prefix) throws Exception;

    /** Reads again because acknowledged keys were missing. The set also has the refused keys. It may leave out all others. */
    default List<Found> readAgain(String prefix, Set<String> missing) throws Exception {
        return read(prefix);
    }

    /** Reads keys at any time and of any experiment, without waiting for a queue's consumer. It may leave out all other keys. */
    default List<Found> readStored(String prefix, Set<String> keys) throws Exception {
        return readAgain(prefix, keys);
    }

    /** Looks keys up over a new connection; empty if the replicas cannot be sampled. */
    default Optional<KeyLookup> lookup() {
        return Optional.empty();
    }

    /** As {@link aeterna.chaos.client.Endpoint#savedValues}. */
    default Optional<SavedValues> savedValues() {
        return Optional.empty();
    }

    /** Whether a key stays in the store once it was read. */
    default boolean keepsKeys() {
        return true;
    }

    /** As {@link aeterna.chaos.client.Endpoint#forget}. */
    default void forget(String prefix) {}

    /** The store's replicas, which the caller closes; empty if single replicas cannot be reached. */
    default Optional<Replicas> replicas() {
        return Optional.empty();
    }

    /**
     * The keys found on one instance.
     *
     * @param instance its name, such as {@code through the API} or a replica's name
     * @param authoritative true for the instance that must have every acknowledged write; others may lag
     * @param copies each key and its number of copies
     */
    record Found(String instance, boolean authoritative, Map<String, Integer> copies) {
        public Found {
            // Map.copyOf probes linearly, which takes quadratic time for sequential keys.
            copies = Collections.unmodifiableMap(new HashMap<>(copies));
        }
    }

    /** The reader of clients that only read. */
    static Reader none() {
        return prefix -> List.of();
    }
}
