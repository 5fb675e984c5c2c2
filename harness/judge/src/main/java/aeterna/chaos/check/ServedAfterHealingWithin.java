package aeterna.chaos.check;

import aeterna.chaos.check.data.MessageWait;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Judges how long each client went unserved after healing: for faults during which no client can be served, such as the loss of a quorum.
 *
 * @param within how long that may take
 */
record ServedAfterHealingWithin(Duration within) implements OutagePromise {
    @Override
    public String id() {
        return "recoveryAfterHealing";
    }

    @Override
    public OptionalLong recoveryBegan(History history) {
        return history.healedAt();
    }

    @Override
    public Finding judge(History history) {
        var healed = history.healedAt();
        if (healed.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was removed");
        }
        var requests = ClientCoverage.gap(this, history, client -> true)
                .orElseGet(() -> ServedTime.judged(history, clients -> measure(history, clients, healed.getAsLong())));
        return requests.verdict() == Verdict.HELD
                ? MessageWait.beyondLimit(this, history, healed.getAsLong())
                        .orElseGet(() -> LoginOutages.limit(this, requests, history, healed.getAsLong()))
                : requests;
    }

    private Finding measure(History history, List<ServedTime> clients, long healed) {
        var recoveries = ServiceRecovery.of(history, clients);
        var recovery = recoveries.getLast();
        var disrupted = recoveries.stream()
                .flatMap(each -> each.disruptions().stream())
                .map(each -> each.outage().to())
                .collect(Collectors.toSet());
        // A disruption counts from the removal, whenever it begins. A stray error or a short pause counts only with its
        // own length.
        ToLongFunction<Outage> after = outage ->
                Math.max(0, outage.to() - (disrupted.contains(outage.to()) ? healed : Math.max(healed, outage.from())));
        var byWeight = Comparator.comparingLong(after).thenComparing(Outage::measured);
        var worstOfEach = new LinkedHashMap<String, Outage>();
        recoveries.forEach(each -> each.outages()
                .forEach(outage -> worstOfEach.merge(outage.client(), outage, BinaryOperator.maxBy(byWeight))));
        if (worstOfEach.isEmpty()) {
            return Finding.of(this, Verdict.HELD, Duration.ZERO, "no client saw an outage");
        }
        var outage = Collections.max(worstOfEach.values(), byWeight);
        var took = Duration.ofNanos(after.applyAsLong(outage));
        var late = took.compareTo(within) > 0;
        var open = recovery.ending() == ServiceRecovery.Ending.NOT_RECOVERED
                || recovery.outages().stream().anyMatch(Outage::open);
        var stalled =
                late && !open && outage.stalled() && took.minus(outage.error()).compareTo(within) <= 0;
        var when = Words.of(took) + " after the fault was removed";
        var client = history.clientLabel(outage.client());
        var remarks = List.of(
                open
                        ? Remark.essential(client + " had not recovered when the clients stopped")
                        : Remark.background("the outage lasted " + Words.of(outage.measured())));

        var because = late || open
                ? ClientSymptom.of(history, outage) + " until " + when + " (limit " + Words.of(within) + ")"
                : client + " recovered " + when + ", promised " + Words.of(within);
        var verdict = late && !stalled ? Verdict.BROKEN : stalled || open ? Verdict.VOID : Verdict.HELD;
        var finding = Finding.of(this, verdict, took, because)
                .asStandalone()
                .with(remarks)
                .whenBroken(recovery.pattern(within))
                .withError(outage.error())
                .withOutages(List.copyOf(worstOfEach.values()));
        if (verdict == Verdict.HELD && recovery.mayEndAfter(healed + within.toNanos())) {
            return finding.voidedBy(
                    Reason.NO_EVIDENCE, recovery.doubtful().orElseThrow().statement());
        }
        return stalled ? finding.voidedBy(Reason.PROBER_STALLED, STALLED_NEAR_LIMIT) : finding;
    }

    @Override
    public String toString() {
        return "served again within " + Words.of(within) + " of healing";
    }

    @Override
    public String label() {
        return "recovery time after fault removal at most " + Words.of(within);
    }
}
