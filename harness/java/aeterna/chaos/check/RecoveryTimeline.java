package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/** Measures the recovery of several clients between two events. */
final class RecoveryTimeline {
    private final List<ErrorBudget> budgets;
    private final List<Outage> unbroken;

    RecoveryTimeline(List<ErrorBudget> budgets) {
        this.budgets = budgets;
        unbroken = budgets.stream()
                .flatMap(budget -> budget.requests().unbroken().stream())
                .toList();
    }

    /** Whether a client exceeded its budget after one moment, and had not been back for the given time at another. */
    boolean failingBefore(long from, long moment, Function<Client, Duration> back) {
        return budgets.stream().anyMatch(budget -> {
            var since = moment - back.apply(budget.requests().client()).toNanos();
            var bad = budget.bad(from, moment);
            return budget.lastExcess(bad)
                    .map(excess -> budget.requests().spanning(excess, excess).to() > since)
                    .orElse(false);
        });
    }

    /** Whether a client's last window is over budget with requests that failed after that moment. */
    boolean failingAtEnd(long from) {
        return budgets.stream().anyMatch(budget -> budget.exceededAtEnd(from));
    }

    ServiceRecovery between(long from, long until, ServiceRecovery.Ending ending) {
        var bad = new LinkedHashMap<ErrorBudget, List<Op>>();
        budgets.forEach(budget -> bad.put(budget, budget.bad(from, until)));
        bad.values().removeIf(List::isEmpty);
        var began = bad.entrySet().stream()
                .mapToLong(its -> its.getKey()
                        .requests()
                        .spanning(its.getValue().get(0), its.getValue().get(0))
                        .from())
                .min();
        var within = unbroken.stream()
                .filter(outage -> outage.to() >= from && outage.from() < until)
                .toList();
        var outages = new ArrayList<>(within);
        bad.forEach((budget, ops) -> budget.lastExcess(ops)
                .ifPresent(last ->
                        outages.add(since(began.getAsLong(), budget.requests().spanning(ops.get(0), last)))));
        var all = bad.values().stream().flatMap(List::stream).toList();
        return new ServiceRecovery(
                outages, within, ending, 2 * all.stream().filter(Op::ok).count() > all.size());
    }

    /**
     * The outage counted from the first bad request of any client. Clients notice one failure up to a request apart, which is in
     * the error of each already.
     */
    private Outage since(long began, Outage outage) {
        var apart = budgets.stream()
                .mapToLong(budget -> budget.requests().client().spacing().toNanos())
                .max()
                .orElse(0);
        var earlier = outage.from() - began - apart;
        return earlier <= 0
                ? outage
                : new Outage(
                        outage.client(),
                        outage.from() - earlier,
                        outage.to(),
                        outage.measured().plusNanos(earlier),
                        outage.error(),
                        outage.open(),
                        outage.stalled());
    }
}
