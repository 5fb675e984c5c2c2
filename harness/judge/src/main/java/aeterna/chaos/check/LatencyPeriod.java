package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Quantile;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/** A part of an experiment for which latency is reported and can be promised. */
@API(status = STABLE)
public enum LatencyPeriod {
    /** From the fault to the end of the observation. */
    THROUGHOUT,
    /** From the fault until the quiet period that ends the observation. */
    DURING,
    /** The quiet period that ends the observation. */
    AFTER;

    /** One client's requests in this period. */
    List<Op> of(Outages requests, History history) {
        var fault = history.injectedAt().orElseThrow();
        var end = requests.judgedUntil();
        var quiet = Math.max(
                fault, end - history.began().judging().quiet(requests.client()).toNanos());
        return requests.due(this == AFTER ? quiet : fault, this == DURING ? quiet : end);
    }

    /** One client's requests in the baseline window. */
    static List<Op> baseline(Outages requests, History history) {
        var fault = history.injectedAt().orElseThrow();
        // A baseline of zero still has the requests of the warm-up.
        var length = Math.max(
                history.began().judging().baseline().toNanos(),
                requests.client().settled().plus(requests.client().deadline()).toNanos());
        return requests.due(fault - length, fault).stream()
                .filter(op -> op.ended() < fault)
                .toList();
    }

    /** The nearest-rank percentile; zero without any latency. */
    static Duration percentile(LongStream nanos, double percentile) {
        return Duration.ofNanos(Quantile.LOWER.of(nanos.sorted().toArray(), percentile / 100));
    }
}
