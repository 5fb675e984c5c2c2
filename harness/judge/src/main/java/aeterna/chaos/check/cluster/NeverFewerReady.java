package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;

/** Judges whether a Deployment or StatefulSet keeps a minimum of Ready pods from the injection to the end. */
public record NeverFewerReady(String workload, int least) implements WatchPromise {
    @Override
    public String id() {
        return "minReady." + workload;
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        if (act.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected");
        }
        var pods = Pods.at(history, act.getAsLong());
        var fewest = pods.ready(workload).size();
        if (fewest < least) {
            return Finding.of(this, Verdict.VOID, "only " + fewest + " pods were Ready before the fault");
        }
        var end = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        var when = act.getAsLong();
        for (var seen : Pods.changes(history, act.getAsLong(), end)) {
            pods.apply(seen);
            var ready = pods.ready(workload).size();
            if (ready < fewest) {
                fewest = ready;
                when = seen.at();
            }
        }
        var gap = WatchGaps.of(history).unlessComplete(this, RunEvent.WatchLost.PODS);
        if (fewest >= least && gap.isPresent()) {
            return gap.get();
        }
        return Finding.of(
                this,
                fewest < least ? Verdict.BROKEN : Verdict.HELD,
                "the lowest number of Ready pods was " + fewest
                        + (when == act.getAsLong() ? "" : ", " + After.act(history, when)));
    }

    @Override
    public String toString() {
        return "never fewer than " + least + " of " + workload + " Ready";
    }

    @Override
    public String label() {
        return "Ready pods of " + workload + " never below " + least;
    }
}
