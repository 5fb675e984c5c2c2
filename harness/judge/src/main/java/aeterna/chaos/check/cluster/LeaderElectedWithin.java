package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.OptionalLong;

/** Judges the time from the injection to a new leader. A role change is observed with a lag, so half of the lag is subtracted. */
public record LeaderElectedWithin(String component, Duration within) implements DeadlinePromise, WatchPromise {
    @Override
    public String id() {
        return "leaderElection." + component;
    }

    @Override
    public OptionalLong recoveryBegan(History history) {
        return history.injectedAt();
    }

    @Override
    public Finding judge(History history) {
        var act = history.injectedAt();
        if (act.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected");
        }
        var from = act.getAsLong();
        var elections = history.all(Entry.RoleChanged.class)
                .filter(change ->
                        change.component().equals(component) && change.role().equals("leader"))
                .toList();
        var before = elections.stream().filter(change -> change.at() < from).findFirst();
        if (before.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no leader of " + component + " was seen before the fault");
        }
        var elected = elections.stream().filter(change -> change.at() > from).findFirst();
        if (elected.isEmpty()) {
            var observed = Duration.ofNanos(history.began(Phase.READ_BACK).orElse(from) - from);
            return Finding.of(
                            this,
                            observed.compareTo(within.plus(before.get().lag())) > 0 ? Verdict.BROKEN : Verdict.VOID,
                            observed,
                            "no new leader was seen in " + Words.of(observed))
                    .whenBroken(Reason.NEVER_HAPPENED);
        }
        var seen = Duration.ofNanos(elected.get().at() - from);
        var lag = elected.get().lag();
        var earliest = seen.compareTo(lag) < 0 ? Duration.ZERO : seen.minus(lag);
        var error = seen.minus(earliest).dividedBy(2);
        var measured = earliest.plus(error);
        return happened(
                        measured,
                        elected.get().pod() + " was elected after " + Words.of(measured) + " (±" + Words.of(error)
                                + "), promised " + Words.of(within))
                .withError(error);
    }

    @Override
    public String toString() {
        return component + " has a new leader within " + Words.of(within);
    }
}
