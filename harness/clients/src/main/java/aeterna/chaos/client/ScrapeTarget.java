package aeterna.chaos.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A Prometheus scrape target.
 *
 * @param up whether the last scrape succeeded
 * @param error the last scrape's error; empty if there is none
 */
public record ScrapeTarget(String job, Map<String, String> labels, boolean up, String error) {
    public ScrapeTarget {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** The label of that name, empty when there is none. */
    public String label(String name) {
        return labels.getOrDefault(name, "");
    }
}
