package aeterna.chaos.client.http;

import aeterna.chaos.client.SavedValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** What each write saved for its read, such as the id that the server assigned. Thread-safe. */
final class AssignedIds {
    /** The last number of an id or a URL, or the end of a UUID or another hexadecimal id. */
    private static final Pattern LAST_ID = Pattern.compile("(?:[0-9a-f]{10}|(?<!\\w)\\d{1,9})(?=/?$)");

    /** It fits a 32-bit column. */
    private static final String UNUSED_ID = "1999999999";

    private final List<String> names;
    private final SavedValues saved;
    private final Map<String, String> latestKeys = new ConcurrentHashMap<>();

    AssignedIds(HttpPlan plan, SavedValues saved) {
        this.saved = saved;
        names = plan.savedForRead();
    }

    SavedValues saved() {
        return saved;
    }

    void add(String key, Map<String, String> values) {
        if (!names.isEmpty()) {
            var id = HttpOnce.JSON.writeValueAsString(
                    names.stream().map(values::get).toList());
            saved.put(key, id);
            latestKeys.put(id, key);
        }
    }

    boolean known(String key) {
        return names.isEmpty() || saved.of(key).isPresent();
    }

    Map<String, String> of(String key) {
        var values = new HashMap<String, String>();
        saved.of(key)
                .map(HttpAnswer::parse)
                .ifPresent(list -> names.forEach(
                        name -> values.put(name, list.get(names.indexOf(name)).asString())));
        return values;
    }

    /** Values like those of a key, which hardly any record has; empty if their form is unknown. */
    Optional<Map<String, String>> unused(String like) {
        var values = of(like);
        values.replaceAll((name, value) -> LAST_ID.matcher(value).replaceFirst(UNUSED_ID));
        return Optional.of(values).filter(other -> !other.equals(of(like)));
    }

    /** The later key that got the same id. */
    Optional<String> successor(String key) {
        return saved.of(key).map(latestKeys::get).filter(latest -> !latest.equals(key));
    }

    void forget(String prefix) {
        latestKeys.values().removeIf(key -> key.startsWith(prefix));
    }
}
