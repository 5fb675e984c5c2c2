package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Explanation;
import java.util.ArrayList;
import java.util.List;

/** For each cause, two histories with the same symptoms: one in which it is true, and one of its nearest rival. */
final class Rivals {
    /** Writes one of the two histories. */
    interface Twins {
        Explanation explain(Scene scene, boolean rival);
    }

    /** @param rival the other explanation, in words */
    record Rivalry(String id, String rival, Twins twins) {
        @Override
        public String toString() {
            return id + ", and not " + rival;
        }
    }

    private final List<Rivalry> all = new ArrayList<>();

    void add(String id, String rival, Twins twins) {
        all.add(new Rivalry(id, rival, twins));
    }

    static Rivalry first(String id) {
        return all().stream()
                .filter(rivalry -> rivalry.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    static List<Rivalry> all() {
        var rivals = new Rivals();
        RoutingRivals.addTo(rivals);
        PodRivals.addTo(rivals);
        StoreRivals.addTo(rivals);
        AutoscalerRivals.addTo(rivals);
        VersionRivals.addTo(rivals);
        MigrationRivals.addTo(rivals);
        return rivals.all;
    }
}
