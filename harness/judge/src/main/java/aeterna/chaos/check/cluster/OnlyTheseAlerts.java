package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Judges whether only the expected alerts fired. An unrelated alert misleads the people on call. */
public record OnlyTheseAlerts(List<String> expected) implements WatchPromise {
    public OnlyTheseAlerts {
        expected = List.copyOf(expected);
    }

    @Override
    public String id() {
        return "onlyExpectedAlerts";
    }

    @Override
    public Finding judge(History history) {
        if (!Alerts.watched(history)) {
            return Finding.of(this, Verdict.VOID, "Alertmanager never responded");
        }
        var labels = Alerts.of(history).all().stream()
                .filter(firing -> !expected.contains(firing.name()))
                .collect(Collectors.groupingBy(
                        Alerts.Firing::name,
                        TreeMap::new,
                        Collectors.mapping(Alerts.Firing::labels, Collectors.toCollection(TreeSet::new))));
        var others = labels.entrySet().stream()
                .map(alert -> alert.getKey() + " " + oneOf(alert.getValue()))
                .toList();
        if (!others.isEmpty()) {
            return Finding.of(this, Verdict.BROKEN, "unexpected alerts: " + String.join("; ", others));
        }
        return WatchGaps.of(history)
                .unlessComplete(this, RunEvent.WatchLost.ALERTS)
                .orElse(Finding.of(this, Verdict.HELD, "no unexpected alert fired"));
    }

    /** A rule that fires for every volume would hide the other rules; the timeline has them all. */
    private static String oneOf(SortedSet<String> labels) {
        return labels.first() + (labels.size() == 1 ? "" : " and " + (labels.size() - 1) + " more with that name");
    }

    @Override
    public String toString() {
        return expected.isEmpty() ? "no alert fires" : "no alert fires but " + String.join(", ", expected);
    }

    @Override
    public String label() {
        return "no alert fires" + (expected.isEmpty() ? "" : " except " + String.join(", ", expected));
    }
}
