package aeterna.chaos.run;

import aeterna.chaos.model.LedgerEvent.OperationInterrupted;
import aeterna.chaos.model.OperationResult;
import java.time.Duration;
import java.util.Optional;

/**
 * Bounds the outage that samples of operations have met. As under the load, a window allows one stray error, and an operation that
 * fails again has not recovered, so all interruptions are one outage. Not thread-safe.
 */
final class SampledOutage {
    /**
     * A sample that met a failure.
     *
     * @param soundAt when the last sample of the same operations began that passed
     * @param lasted whether it took too long for a stray error
     */
    record FailedSample(OperationResult failure, long soundAt, long began, long ended, boolean lasted) {}

    private final Duration limit;
    private final Duration window;
    private final Duration quiet;
    private Optional<FailedSample> last = Optional.empty();
    private long began = Long.MAX_VALUE;
    private boolean underWay;
    private long quietAt = Long.MIN_VALUE;

    SampledOutage(Duration limit, Duration window, Duration quiet) {
        this.limit = limit;
        this.window = window;
        this.quiet = quiet;
    }

    void add(FailedSample sample) {
        var near = last.filter(earlier -> sample.began() - earlier.ended() <= window.toNanos());
        if (sample.lasted() || near.isPresent()) {
            began = Math.min(
                    began, Math.min(sample.soundAt(), near.orElse(sample).soundAt()));
            underWay = true;
        }
        last = Optional.of(sample);
        quietAt = Math.max(quietAt, sample.ended() + window.toNanos());
    }

    /** Ends the interruption that is under way, if there is one. */
    Optional<OperationInterrupted> end(long now) {
        if (!underWay) {
            return Optional.empty();
        }
        underWay = false;
        var atMost = Duration.ofNanos(now - began);
        // A longer outage is decided, and waiting for the end of a flapping one would only time out.
        quietAt = now + (atMost.compareTo(limit) > 0 ? 0 : quiet.toNanos());
        return last.map(sample -> new OperationInterrupted(now, sample.failure(), atMost, limit));
    }

    /** Whether a further failure is awaited. */
    boolean mayRecur(long now) {
        return now < quietAt;
    }
}
