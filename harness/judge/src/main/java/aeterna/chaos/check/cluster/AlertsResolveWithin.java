package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;

/** Judges when the last alert resolved, counted from the removal of the fault. */
public record AlertsResolveWithin(Duration within) implements DeadlinePromise, WatchPromise {
    @Override
    public String id() {
        return "alertsResolve";
    }

    @Override
    public Finding judge(History history) {
        var healed = history.healedAt();
        var end = history.began(Phase.READ_BACK);
        var fired = Alerts.of(history).all();
        if (healed.isEmpty() || end.isEmpty() || fired.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was removed, or no alert fired");
        }
        var open = fired.stream().filter(firing -> firing.to().isEmpty()).findFirst();
        if (open.isPresent()) {
            var observed = Duration.ofNanos(end.getAsLong() - healed.getAsLong());
            return neverHappened(
                    observed,
                    open.get().name() + " was still firing at the end, " + Words.of(observed)
                            + " after the fault was removed");
        }
        var last = Collections.max(
                fired, Comparator.comparingLong(firing -> firing.to().orElseThrow()));
        var took = Duration.ofNanos(Math.max(0, last.to().orElseThrow() - healed.getAsLong()));
        return happened(
                took,
                last.name() + " resolved last, " + Words.of(took) + " after the fault was removed, promised "
                        + Words.of(within));
    }

    @Override
    public String toString() {
        return "alerts end within " + Words.of(within);
    }

    @Override
    public String label() {
        return "alerts resolve within " + Words.of(within);
    }
}
