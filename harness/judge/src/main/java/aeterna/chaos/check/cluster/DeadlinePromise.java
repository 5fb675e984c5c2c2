package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.Optional;

/** A promise that something happens within a time limit. */
public interface DeadlinePromise extends Promise {
    Duration within();

    @Override
    default Optional<Duration> limit() {
        return Optional.of(within());
    }

    /** The finding if it happened after that time. */
    default Finding happened(Duration took, String because) {
        return Finding.of(this, took.compareTo(within()) > 0 ? Verdict.BROKEN : Verdict.HELD, took, because);
    }

    /** The finding if it did not happen. That proves nothing unless the observation outlasted the limit. */
    default Finding neverHappened(Duration observed, String because) {
        return Finding.of(this, observed.compareTo(within()) > 0 ? Verdict.BROKEN : Verdict.VOID, observed, because)
                .whenBroken(Reason.NEVER_HAPPENED);
    }

    /** As {@link #neverHappened}, without a measured time. */
    default Finding neverHappenedUntimed(Duration observed, String because) {
        return Finding.of(this, observed.compareTo(within()) > 0 ? Verdict.BROKEN : Verdict.VOID, because)
                .whenBroken(Reason.NEVER_HAPPENED);
    }
}
