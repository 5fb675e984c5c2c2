package aeterna.chaos.gate;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;

/** Recognises a release that would pass against a perfect reference, so that measuring the real one cannot change the result. */
record WithinMargin(SlowdownTolerance tolerance) {
    boolean test(Series series) {
        return !tolerance.needsProof()
                && !series.counted().isEmpty()
                && series.counted().stream().allMatch(this::test);
    }

    private boolean test(History attempt) {
        return attempt.judged().verdict() == Verdict.HELD
                && !ExperimentComparison.shortOfCpu(attempt)
                // Only the reference shows whether the release is the first to need what the testbed supplied.
                && attempt.began().setting().conditions().assumed().isEmpty()
                && attempt.all(Finding.class).allMatch(this::hasShortTime)
                && attempt.all(ReleaseEvent.ClientsMeasured.class).allMatch(clients -> wereServed(clients, attempt));
    }

    private boolean hasShortTime(Finding finding) {
        return finding.verdict() == Verdict.HELD
                && finding.limit().stream()
                        .allMatch(limit ->
                                finding.measured().orElse(Duration.ZERO).toMillis()
                                        <= tolerance.millis((double) limit.toMillis(), 0));
    }

    private boolean wereServed(ReleaseEvent.ClientsMeasured clients, History attempt) {
        return clients.errorRate().stream().allMatch(rate -> rate.share() <= tolerance.millis(rate.limit(), 0))
                && clients.latencies().values().stream()
                        .noneMatch(latency -> attempt.began().judging().isSlow(Duration.ZERO, latency.p90()));
    }
}
