package aeterna.chaos.client.http;

import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The records whose reads keep failing in a read-back. Thread-safe. */
final class FailingRecords {
    /** A record that fails for this long is reported. It is then asked for again like a missing one, and may still return. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    private final Clock clock;
    private final Map<String, FailingRead> byKey = new HashMap<>();

    private record FailingRead(long since, IOException error) {}

    FailingRecords(Clock clock) {
        this.clock = clock;
    }

    synchronized void failed(String key, IOException error) {
        byKey.putIfAbsent(key, new FailingRead(clock.nanos(), error));
    }

    synchronized void answered(String key) {
        byKey.remove(key);
    }

    synchronized void forget(String prefix) {
        byKey.keySet().removeIf(key -> key.startsWith(prefix));
    }

    /** Those of the keys that are failing, in their order. */
    synchronized List<String> among(List<String> keys) {
        return keys.stream().filter(byKey::containsKey).toList();
    }

    /** A key's first error. An attempt that timed out may still be running, and may have read the key meanwhile. */
    synchronized IOException error(String key) {
        return byKey.containsKey(key) ? byKey.get(key).error() : new IOException("the read of " + key + " failed");
    }

    synchronized boolean lasts(String key) {
        return byKey.containsKey(key) && clock.since(byKey.get(key).since()).compareTo(LASTING) >= 0;
    }
}
