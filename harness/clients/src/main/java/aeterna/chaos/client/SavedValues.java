package aeterna.chaos.client;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the writes of one endpoint saved for their reads, such as the id that the server assigned. After each experiment, the run's ledger
 * takes the values over, and returns those that it is about to read. Thread-safe.
 */
public final class SavedValues {
    public static final String CAVEAT = "a read by a saved value cannot find duplicates or unacknowledged writes";

    /** More than the checks of old keys have open at once. */
    private static final int MOST_RECALLED = 10_000;

    private final Map<String, String> current = new HashMap<>();
    private final Map<String, String> recalled = new LinkedHashMap<>(16, 0.75f, true);

    public synchronized void put(String key, String value) {
        current.put(key, value);
    }

    public synchronized Optional<String> of(String key) {
        return Optional.ofNullable(current.getOrDefault(key, recalled.get(key)));
    }

    /** The keys with this prefix whose values the ledger has not taken yet. */
    synchronized List<String> keys(String prefix) {
        return current.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .sorted()
                .toList();
    }

    /** Removes a key's value, and returns it; empty text if there is none. */
    public synchronized String take(String key) {
        return Objects.toString(current.remove(key), "");
    }

    /** Keeps a value that {@link #take} returned, until many others have been recalled. */
    public synchronized void recall(String key, String value) {
        if (!value.isEmpty()) {
            recalled.put(key, value);
        }
        if (recalled.size() > MOST_RECALLED) {
            recalled.remove(recalled.keySet().iterator().next());
        }
    }
}
