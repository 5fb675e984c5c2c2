package aeterna.chaos.check.cluster;

import aeterna.chaos.check.cluster.Alerts.Firing;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;

/** Judges when the named alert first fired after the injection. The limit includes the rule's {@code for} duration. */
public record AlertFiresWithin(String name, Duration within) implements DeadlinePromise, WatchPromise {
    @Override
    public String id() {
        return "alertFires." + name;
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        var end = history.began(Phase.READ_BACK);
        if (act.isEmpty() || end.isEmpty() || !Alerts.watched(history)) {
            return Finding.of(
                    this,
                    Verdict.VOID,
                    "no fault was injected, the run is incomplete, or Alertmanager never responded");
        }
        var fired = Alerts.of(history).all().stream()
                .filter(firing -> firing.name().equals(name) && firing.from() > act.getAsLong())
                .min(Comparator.comparingLong(Firing::from));
        if (fired.isEmpty()) {
            var observed = Duration.ofNanos(end.getAsLong() - act.getAsLong());
            return WatchGaps.of(history)
                    .unlessComplete(this, RunEvent.WatchLost.ALERTS)
                    .orElseGet(() -> neverHappened(observed, "the alert did not fire in " + Words.of(observed)));
        }
        var took = Duration.ofNanos(fired.get().from() - act.getAsLong());
        return happened(
                took,
                "the alert fired after " + Words.of(took) + ", promised " + Words.of(within) + ": "
                        + fired.get().labels());
    }

    @Override
    public String toString() {
        return "the alert " + name + " fires within " + Words.of(within);
    }
}
