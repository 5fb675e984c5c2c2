package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/**
 * Judges each client's share of bad requests during the observation; the worst client decides.
 *
 * @param share from 0 to below 1
 */
record ErrorRateAtMost(double share) implements Promise {
    ErrorRateAtMost {
        if (!(share >= 0 && share < 1)) {
            throw new IllegalArgumentException(
                    "an error rate must be at least 0 and below 1, such as 0.01 for 1 %, not " + share);
        }
    }

    /** @param unseen failures that a stall of the prober explains */
    private record Failures(Client client, int requests, long bad, long unseen) {
        static Failures of(Outages requests) {
            var observed = requests.observed();
            return new Failures(
                    requests.client(),
                    observed.size(),
                    observed.stream().filter(requests::bad).count(),
                    observed.stream()
                            .filter(op -> !op.ok() && !requests.bad(op))
                            .count());
        }

        double rate(long count) {
            return (double) count / Math.max(1, requests);
        }
    }

    @Override
    public String id() {
        return "errorRate";
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.empty();
    }

    /** With fewer requests a single failure would exceed the share. */
    private long needed() {
        return share == 0 ? 1 : (long) Math.ceil(1 / share);
    }

    @Override
    public Duration observation(Client client, JudgeSettings settings) {
        return client.spacing().multipliedBy(needed());
    }

    @Override
    public Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        return RequestRate.tooLowFor(needed(), timeout, client);
    }

    @Override
    public Finding judge(History history) {
        return ClientCoverage.gap(this, history, client -> true).orElseGet(() -> measure(history));
    }

    private Finding measure(History history) {
        var all = Outages.each(history).stream().map(Failures::of).toList();
        var worst = Collections.max(all, Comparator.comparingDouble(failures -> failures.rate(failures.bad())));
        var rate = worst.rate(worst.bad());
        var because = worst.bad() + " of " + worst.requests() + " requests of " + worst.client() + " failed ("
                + Words.percent(rate) + "), promised " + Words.percent(share);
        if (rate > share) {
            return Finding.of(this, Verdict.BROKEN, because).withReason(Reason.ERRORS);
        }
        return all.stream().anyMatch(failures -> failures.rate(failures.bad() + failures.unseen()) > share)
                ? Finding.of(this, Verdict.VOID, because + "; more requests failed while the load generator stalled")
                        .withReason(Reason.PROBER_STALLED)
                : Finding.of(this, Verdict.HELD, because);
    }

    @Override
    public String toString() {
        return "at most " + Words.percent(share) + " of requests fail";
    }
}
