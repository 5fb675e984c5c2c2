package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;

/** The alerts that were recorded in a run. Those that still fired at the end come last. */
record Alerts(List<Firing> all) {
    /** One period in which an alert fired. {@code to} is empty if it still fired at the end. */
    record Firing(String name, String labels, long from, OptionalLong to) {}

    static Alerts of(History history) {
        var open = new LinkedHashMap<List<String>, Entry.AlertFired>();
        var all = new ArrayList<Firing>();
        history.all(Entry.Fact.class).forEach(fact -> {
            if (fact instanceof Entry.AlertFired fired) {
                open.putIfAbsent(List.of(fired.name(), fired.labels()), fired);
            } else if (fact instanceof Entry.AlertResolved resolved) {
                var fired = open.remove(List.of(resolved.name(), resolved.labels()));
                if (fired != null) {
                    all.add(firing(fired, OptionalLong.of(resolved.at())));
                }
            }
        });
        open.values().forEach(fired -> all.add(firing(fired, OptionalLong.empty())));
        return new Alerts(all);
    }

    private static Firing firing(Entry.AlertFired fired, OptionalLong to) {
        return new Firing(fired.name(), fired.labels(), fired.at(), to);
    }

    /** Whether Alertmanager responded. Otherwise the absence of alerts proves nothing. */
    static boolean watched(History history) {
        return history.first(Entry.AlertsWatched.class).isPresent();
    }
}
