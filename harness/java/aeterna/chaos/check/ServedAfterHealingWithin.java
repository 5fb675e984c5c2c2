package aeterna.chaos.check;

import aeterna.chaos.attribution.Cause;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Judges how long each client went unserved after healing: for faults during which no client can be served, such as the loss of a quorum.
 *
 * @param within how long that may take
 */
record ServedAfterHealingWithin(Duration within) implements Promise {
    @Override
    public String id() {
        return "recoveryAfterHealing";
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.of(within);
    }

    @Override
    public Duration observation(Client client, JudgeSettings settings) {
        return within;
    }

    @Override
    public Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        return RequestRate.tooLowFor(within, client);
    }

    @Override
    public Finding judge(History history) {
        var healed = history.healedAt();
        if (healed.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was removed");
        }
        return ClientCoverage.gap(this, history, client -> true).orElseGet(() -> measure(history, healed.getAsLong()));
    }

    private Finding measure(History history, long healed) {
        var recoveries = ServiceRecovery.of(history, client -> true);
        var recovery = recoveries.get(recoveries.size() - 1);
        var byWeight = Comparator.<Outage>comparingLong(outage -> after(outage, healed))
                .thenComparing(Outage::measured);
        var worstOfEach = new LinkedHashMap<String, Outage>();
        recoveries.forEach(each -> each.outages()
                .forEach(outage -> worstOfEach.merge(outage.client(), outage, BinaryOperator.maxBy(byWeight))));
        if (worstOfEach.isEmpty()) {
            return Finding.of(this, Verdict.HELD, Duration.ZERO, "no client saw an outage");
        }
        var outage = Collections.max(worstOfEach.values(), byWeight);
        var took = Duration.ofNanos(after(outage, healed));
        var late = took.compareTo(within) > 0;
        var cause = late ? Cause.lead(history, outage) : "";
        Finding finding;
        if (recovery.ending() == ServiceRecovery.Ending.NOT_RECOVERED
                || recovery.outages().stream().anyMatch(Outage::open)) {
            finding = Finding.of(
                            this,
                            late ? Verdict.BROKEN : Verdict.VOID,
                            took,
                            cause + outage.client() + " had not recovered when the clients stopped, " + Words.of(took)
                                    + " after the fault was removed")
                    .whenBroken(recovery.pattern(within));
        } else {
            var stalled = late && outage.stalled() && took.minus(outage.error()).compareTo(within) <= 0;
            finding = Finding.of(
                    this,
                    stalled ? Verdict.VOID : late ? Verdict.BROKEN : Verdict.HELD,
                    took,
                    cause + outage.client() + " recovered " + Words.of(took) + " after the fault was removed, promised "
                            + Words.of(within) + "; the outage lasted " + Words.of(outage.measured()));
            finding =
                    stalled ? finding.withReason(Reason.PROBER_STALLED) : finding.whenBroken(recovery.pattern(within));
        }
        return finding.withError(outage.error()).withOutages(List.copyOf(worstOfEach.values()));
    }

    /** How much of it was after that moment. */
    private static long after(Outage outage, long healed) {
        return Math.max(0, outage.to() - Math.max(outage.from(), healed));
    }

    @Override
    public String toString() {
        return "served again within " + Words.of(within) + " of healing";
    }
}
