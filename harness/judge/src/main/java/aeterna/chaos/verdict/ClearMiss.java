package aeterna.chaos.verdict;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.time.Duration;

/** Recognises a time limit that has passed by more than the host can excuse, before the observation is complete. */
public final class ClearMiss {

    private ClearMiss() {}

    /** Whether the promise has a limit that can be missed before the observation ends. */
    public static boolean isPossible(Promise promise) {
        return promise.limitsOutages() || (promise.limit().isPresent() && !promise.safety());
    }

    /** Whether its time is running. While a fault is in place, the health checks are meant to fail. */
    public static boolean hasBegun(Promise promise, History history) {
        return !promise.limitsHealthChecks()
                || history.began().hold().kind() == Hold.Kind.ONE_SHOT
                || history.began(Phase.REDUNDANT).isPresent();
    }

    /** Whether the finding, which is the promise's for a history that ends at that moment, is such a miss. */
    public static boolean isCertain(Promise promise, Finding finding, History history, long moment) {
        if (finding.verdict() != Verdict.BROKEN || !isPossible(promise) || !hasBegun(promise, history)) {
            return false;
        }
        var starvation = CpuStarvation.of(history);
        if (promise.limitsOutages()) {
            return !starvation.mayExcuse(finding, promise::judge);
        }
        var from = promise.recoveryBegan(history).orElse(history.injectedAt().orElseThrow());
        var took = finding.measured().orElse(Duration.ofNanos(moment - from));
        var excuse = starvation.starvedTime().between(from, from + took.toNanos());
        return took.minus(excuse).compareTo(promise.limit().orElseThrow()) > 0;
    }
}
