package aeterna.chaos.probe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How a probe's monotonic clock relates to ours. It is found out once for each run, so that differences between moments of one probe stay
 * exact: only what is compared with another clock has the error.
 *
 * @param ahead how much more the probe's clock shows
 * @param error that may be wrong by as much: half of the fastest question's way there and back
 */
record ProbeClock(long ahead, Duration error) {
    private static final int QUESTIONS = 10;
    /** A slow API server is asked less often. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(3);

    /** @param shown asks the probe what its clock shows */
    static ProbeClock read(Clock ours, LongSupplier shown) {
        var began = ours.nanos();
        var best = read(ours, shown, ours.nanos());
        for (var asked = 1; asked < QUESTIONS && ours.since(began).compareTo(LONG_ENOUGH) < 0; asked++) {
            var next = read(ours, shown, ours.nanos());
            best = next.error().compareTo(best.error()) < 0 ? next : best;
        }
        return best;
    }

    private static ProbeClock read(Clock ours, LongSupplier shown, long asked) {
        var then = shown.getAsLong();
        var half = (ours.nanos() - asked + 1) / 2;
        return new ProbeClock(then - asked - half, Duration.ofNanos(half));
    }

    /** What a probe's clients write down, by our clock. */
    Entry ours(Entry entry) {
        if (entry instanceof Op op) {
            return new Op(
                    op.client(),
                    op.kind(),
                    op.connection(),
                    op.scheduled() - ahead,
                    op.sent() - ahead,
                    op.ended() - ahead,
                    op.outcome(),
                    op.key(),
                    op.error(),
                    op.instance(),
                    op.timeline());
        }
        if (entry instanceof Entry.ClientBegan began) {
            return new Entry.ClientBegan(began.at() - ahead, began.client());
        }
        if (entry instanceof Entry.ReadBack read) {
            return new Entry.ReadBack(
                    read.at() - ahead, read.client(), read.instance(), read.authoritative(), read.copies());
        }
        if (entry instanceof LedgerEvent.AnsweredLate ack) {
            return new LedgerEvent.AnsweredLate(
                    ack.at() - ahead, ack.client(), ack.key(), ack.outcome(), ack.instance(), ack.timeline());
        }
        if (entry instanceof LedgerEvent.ReplicaRead read) {
            return new LedgerEvent.ReplicaRead(
                    read.at() - ahead, read.client(), read.pod(), read.state(), read.missing());
        }
        throw new IllegalArgumentException(
                "clients do not record entries of type " + entry.getClass().getSimpleName());
    }
}
