package aeterna.chaos.client;

import java.util.List;
import java.util.Map;

/** Asks a store whether it has keys. Each call opens new connections, and remembers no earlier answer. Thread-safe. */
@FunctionalInterface
public interface KeyLookup {
    /**
     * Whether each key is stored. Keys without a definite answer are left out.
     *
     * @throws Exception if the store cannot be read
     */
    Map<String, Boolean> find(List<String> keys) throws Exception;

    /** A key that looks like that one, but that no client writes. */
    static String neverWritten(String key) {
        return key.replaceFirst(".{1,8}$", "99999999");
    }
}
