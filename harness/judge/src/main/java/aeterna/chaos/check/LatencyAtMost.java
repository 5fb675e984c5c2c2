package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Judges a percentile of each client's latency; the slowest client decides. A request that timed out counts with its deadline.
 *
 * @param percentile above 0 and below 100
 */
record LatencyAtMost(double percentile, Duration most, LatencyPeriod period) implements Promise {
    LatencyAtMost {
        if (!(percentile > 0 && percentile < 100)) {
            throw new IllegalArgumentException(
                    "a percentile must be above 0 and below 100, such as 99, not " + percentile);
        }
    }

    @Override
    public String id() {
        return "latency."
                + (period == LatencyPeriod.THROUGHOUT ? "" : period.name().toLowerCase(Locale.ROOT) + ".") + name();
    }

    private String name() {
        return "p" + BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.of(most);
    }

    /** With fewer requests the percentile is the slowest one. */
    private long needed() {
        return Math.round(100 / (100 - percentile));
    }

    @Override
    public Duration observation(Client client, JudgeSettings settings) {
        var requests = client.spacing().multipliedBy(needed());
        return period == LatencyPeriod.DURING ? requests.plus(settings.quiet(client)) : requests;
    }

    @Override
    public Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        if (most.compareTo(client.deadline()) >= 0) {
            return Optional.of(client + " times out after " + Words.of(client.deadline())
                    + ", so it cannot measure a latency above " + Words.of(most) + ". Raise its deadline");
        }
        return RequestRate.tooLowFor(
                needed(), period == LatencyPeriod.AFTER ? settings.quiet(client) : timeout, client);
    }

    @Override
    public Finding judge(History history) {
        return ClientCoverage.gap(this, history, client -> true).orElseGet(() -> measure(history));
    }

    private Finding measure(History history) {
        var latencies = new LinkedHashMap<Client, Duration>();
        var unmeasured = new ArrayList<Client>();
        for (var requests : Outages.each(history)) {
            var ops = period.of(requests, history);
            latencies.put(requests.client(), requests.percentile(ops, percentile));
            if (ops.isEmpty()) {
                unmeasured.add(requests.client());
            }
        }
        var worst = Collections.max(latencies.entrySet(), Map.Entry.comparingByValue());
        var slow = worst.getValue().compareTo(most) > 0;
        if (!slow && !unmeasured.isEmpty()) {
            return Finding.of(this, Verdict.VOID, unmeasured.get(0) + " sent no request in that period");
        }
        return Finding.of(
                        this,
                        slow ? Verdict.BROKEN : Verdict.HELD,
                        worst.getValue(),
                        name() + " of " + worst.getKey() + " was " + Words.of(worst.getValue()) + ", promised "
                                + Words.of(most))
                .whenBroken(Reason.SLOW);
    }

    @Override
    public String toString() {
        var when = switch (period) {
            case THROUGHOUT -> "";
            case DURING -> " during the fault";
            case AFTER -> " after recovery";
        };
        return name() + " latency" + when + " at most " + Words.of(most);
    }
}
