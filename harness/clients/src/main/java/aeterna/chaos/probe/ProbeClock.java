package aeterna.chaos.probe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The offset of a probe pod's monotonic clock. It is measured once per run, so intervals within one pod stay exact.
 *
 * @param ahead how far the pod's clock is ahead, in nanoseconds
 * @param error half of the fastest round trip
 */
record ProbeClock(long ahead, Duration error) {
    private static final int QUESTIONS = 10;
    /** Limits the sampling time with a slow API server. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(3);

    /** @param shown reads the pod's clock */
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

    /** Converts an entry's timestamps to the harness's clock. */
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
                    op.timeline(),
                    op.readResult(),
                    op.disconnect());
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
        if (entry instanceof LedgerEvent.ConsumerBegan began) {
            return new LedgerEvent.ConsumerBegan(
                    began.at() - ahead, began.endpoint(), began.delay(), began.confirmed());
        }
        if (entry instanceof LedgerEvent.ConsumerFailed failed) {
            return new LedgerEvent.ConsumerFailed(failed.at() - ahead, failed.endpoint(), failed.error());
        }
        if (entry instanceof LedgerEvent.Delivered got) {
            return new LedgerEvent.Delivered(
                    got.at() - ahead,
                    got.endpoint(),
                    got.key(),
                    got.partition(),
                    got.offset(),
                    got.redelivered(),
                    got.draining());
        }
        if (entry instanceof LedgerEvent.ClientNoticed notice) {
            return new LedgerEvent.ClientNoticed(notice.at() - ahead, notice.endpoint(), notice.kind(), notice.text());
        }
        if (entry instanceof LedgerEvent.OperationsCalled called) {
            return new LedgerEvent.OperationsCalled(
                    called.at() - ahead, called.origin(), called.pass(), called.results(), called.dropped());
        }
        if (entry instanceof LedgerEvent.QueueDrained drained) {
            return new LedgerEvent.QueueDrained(drained.at() - ahead, drained.endpoint());
        }
        throw new IllegalArgumentException(
                "clients do not record entries of type " + entry.getClass().getSimpleName());
    }
}
