package aeterna.chaos.bench.clients;

import aeterna.chaos.bench.Trials;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.Reads;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * What one client achieved under the load generator.
 *
 * @param ops the requests that were due in the measured period
 * @param target operations a second
 */
public record ClientThroughput(List<Op> ops, Duration period, Ledger ledger, int target) {
    /** The usual target. */
    public static final int RATE = 500;

    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Waits until a server that is starting serves the client. */
    public static void awaitServer(CustomEndpoint endpoint, boolean writes, Timekeeper time)
            throws InterruptedException {
        var error = time.until(
                TIMEOUT,
                POLL,
                () -> {
                    var keys = LedgerKeys.of(UUID.randomUUID().toString(), time.wallTime());
                    return (writes ? endpoint.prove(keys.key(0), keys.key(1)) : endpoint.ping()).error();
                },
                String::isEmpty);
        if (!error.isEmpty()) {
            throw new Problem(
                    "the " + endpoint + " server is not ready: " + error, "Check whether the machine is overloaded.");
        }
    }

    /**
     * Measures one client.
     *
     * @param fresh how many of each second's operations open a new connection
     */
    public static ClientThroughput measure(
            CustomEndpoint endpoint, boolean writes, int target, int fresh, Duration period, Timekeeper time)
            throws InterruptedException {
        // A client that writes sends as many reads.
        var clients = (writes ? AckedWrites.to(endpoint) : Reads.from(endpoint))
                .spaced(connection -> Duration.ofSeconds(writes ? 2 : 1)
                        .dividedBy(connection == Op.Connection.NEW ? fresh : target - fresh));
        var entries = new ConcurrentLinkedQueue<Entry>();
        entries.add(Trials.began(time, endpoint.toString()));
        try (var running = (writes ? clients.withReads() : clients).start(time, entries::add)) {
            var from = time.nanos() + WARM_UP.toNanos();
            time.pause(WARM_UP.plus(period));
            running.stop();
            time.until(TIMEOUT, POLL, running::idle);
            try (var reader = LedgerReader.start(running, time, entries::add, TIMEOUT)) {
                time.until(TIMEOUT, POLL, reader::done);
            }
            var history = new History(List.copyOf(entries));
            var measured = history.all(Op.class)
                    // A consumer's requests only wait for messages, so they are no load.
                    .filter(op -> !op.client().endsWith(" deliveries"))
                    .filter(op -> op.scheduled() >= from && op.scheduled() < from + period.toNanos());
            return new ClientThroughput(measured.toList(), period, Ledger.of(history), target);
        }
    }

    private double rate() {
        return ops.stream().filter(Op::ok).count() * 1e9 / period.toNanos();
    }

    /** Whether 99 % of the rate succeeded, and every acknowledged write was read back once. */
    public boolean sustained() {
        return rate() >= 0.99 * target
                && ledger.complete()
                && ledger.lost().isEmpty()
                && ledger.duplicated().isEmpty();
    }

    @Override
    public String toString() {
        var failed = ops.stream().filter(op -> !op.ok()).toList();
        var p99 = Quantile.UPPER.of(
                ops.stream()
                        .mapToLong(op -> op.ended() - op.scheduled())
                        .sorted()
                        .toArray(),
                0.99);
        var writes = ledger.complete()
                ? ledger.lost().size() + " lost, " + ledger.duplicated().size() + " duplicated"
                : "not read back";
        return String.format(
                        Locale.ROOT,
                        "%.0f operations a second, p99 %.1f ms, %d of %d failed",
                        rate(),
                        p99 / 1e6,
                        failed.size(),
                        ops.size())
                + failed.stream()
                        .findFirst()
                        .map(op -> " (" + op.client() + ": " + op.outcome() + " " + op.error() + ")")
                        .orElse("")
                + (ledger.acknowledged().isEmpty()
                        ? ""
                        : "; " + ledger.acknowledged().size() + " acknowledged writes, " + writes);
    }
}
