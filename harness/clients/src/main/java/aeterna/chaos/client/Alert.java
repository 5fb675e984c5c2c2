package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * A pending or firing alert in Prometheus.
 *
 * @param name the name of its rule
 * @param labels its labels, including those of the rule
 * @param firing false while it is pending
 * @param since when it became pending, by the clock of Prometheus
 */
@API(status = STABLE)
public record Alert(String name, Map<String, String> labels, boolean firing, Instant since) {
    public Alert {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    @Override
    public String toString() {
        return name + " " + labels + (firing ? " fires" : " is pending") + ", since " + since;
    }
}
