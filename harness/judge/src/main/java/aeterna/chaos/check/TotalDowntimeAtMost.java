package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;

/** Judges the sum of each client's outages during the observation; the client with the most decides. */
record TotalDowntimeAtMost(Duration within) implements OutagePromise {
    @Override
    public String id() {
        return "totalDowntime";
    }

    @Override
    public Finding judge(History history) {
        return ClientCoverage.gap(this, history, client -> true)
                .orElseGet(() -> LoginOutages.limit(
                        this, measure(history), history, history.injectedAt().orElseThrow()));
    }

    private Finding measure(History history) {
        var all = Outages.each(history).stream().map(ClientDowntime::of).toList();
        var worst = Collections.max(all, Comparator.comparing(ClientDowntime::measured));
        var because = worst.client().label() + " was down for " + Words.of(worst.measured()) + " in total, promised "
                + Words.of(within);
        if (worst.measured().compareTo(within) > 0) {
            return Finding.of(this, Verdict.BROKEN, worst.measured(), because).asStandalone();
        }
        return all.stream()
                        .anyMatch(downtime ->
                                downtime.measured().plus(downtime.unseen()).compareTo(within) > 0)
                ? Finding.of(this, Verdict.VOID, worst.measured(), because)
                        .voidedBy(Reason.PROBER_STALLED, STALLED_NEAR_LIMIT)
                : Finding.of(this, Verdict.HELD, worst.measured(), because);
    }

    @Override
    public String toString() {
        return "total downtime at most " + Words.of(within);
    }
}
