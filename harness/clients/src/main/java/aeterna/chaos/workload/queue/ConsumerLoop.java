package aeterna.chaos.workload.queue;

import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.QueueMessage;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Consumes a queue during one experiment, drains it afterwards, and records each delivery of this experiment's messages. Thread-safe.
 *
 * <p>An empty queue has nothing to lose. Unless the broker retains consumed messages, the consumer therefore stays behind the writers.
 */
final class ConsumerLoop implements AutoCloseable {
    private static final Duration LAG = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
    private static final int LARGEST_BATCH = 1000;

    /** One batch takes at most this fraction of the intended backlog. */
    private static final int BATCHES_IN_BACKLOG = 10;

    /** Shorter than an attempt of the read-back, whose next attempt continues the drain. */
    private static final Duration DRAIN = Duration.ofSeconds(20);

    private final String name;
    private final QueueConsumer consumer;
    private final long lag;
    private final Duration timeout;
    private final Timekeeper time;
    private final Recorder recorder;
    private final Map<String, Long> sent = new ConcurrentHashMap<>();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final DueMessages due;
    private final long began;

    /** Held for each use of the consumer. */
    private final ReentrantLock turn = new ReentrantLock();

    private volatile boolean stopped;
    private volatile boolean closed;
    private boolean failing;

    ConsumerLoop(
            String name,
            MessageQueue queue,
            QueueConsumer consumer,
            Duration timeout,
            Timekeeper time,
            Recorder recorder) {
        this.name = name;
        this.consumer = consumer;
        this.timeout = timeout;
        this.time = time;
        this.recorder = recorder;
        lag = queue.retainsMessages() ? 0 : LAG.toNanos();
        began = time.nanos();
        // A call may hang for its timeout. A longer timeout than the default must not hide an outage.
        var delay = Timeouts.QUESTION.plusNanos(lag);
        due = new DueMessages(time, delay, received);
        recorder.record(new LedgerEvent.ConsumerBegan(began, name, delay, queue.confirmsSends()));
    }

    void start() {
        time.at(began, this::step);
    }

    /** Call it before the message is sent, because its delivery can precede its acknowledgement. */
    void sending(String key) {
        sent.put(key, time.nanos());
    }

    DueMessages due() {
        return due;
    }

    Set<String> received() {
        return Collections.unmodifiableSet(received);
    }

    private void step() {
        turn.lock();
        try {
            if (!stopped) {
                time.at(consumeBatch(), this::step);
            }
        } finally {
            turn.unlock();
        }
    }

    /** Returns when the next batch is due. */
    private long consumeBatch() {
        try {
            var backlog = sent.size() * lag / Math.max(LAG.toNanos(), time.nanos() - began);
            // On a slow network, small batches would make the consumer itself the outage.
            var most = lag == 0
                    ? LARGEST_BATCH
                    : (int) Math.min(LARGEST_BATCH, 1 + backlog / BATCHES_IN_BACKLOG + due.overdue());
            var batch = take(most, false);
            failing = false;
            if (batch.isEmpty() || (lag == 0 && batch.size() < most)) {
                return time.nanos() + INTERVAL.toNanos();
            }
            return batch.stream()
                    .map(message -> sent.get(message.key()))
                    .filter(Objects::nonNull)
                    .mapToLong(at -> at + lag)
                    .reduce(time.nanos(), Math::max);
        } catch (Exception failed) {
            if (!failing) {
                record(new LedgerEvent.ConsumerFailed(time.nanos(), name, Words.withCause(failed)));
            }
            failing = true;
            return time.nanos() + AFTER_FAILURE.toNanos();
        }
    }

    private List<QueueMessage> take(int most, boolean draining) throws Exception {
        var batch = consumer.poll(most, timeout);
        // The batch may already belong to the next experiment.
        requireOpen();
        for (var message : batch) {
            if (sent.containsKey(message.key())) {
                record(new LedgerEvent.Delivered(
                        time.nanos(),
                        name,
                        message.key(),
                        message.partition(),
                        message.offset(),
                        message.redelivered(),
                        draining));
                received.add(message.key());
            }
        }
        if (!batch.isEmpty()) {
            due.settle();
            consumer.acknowledge(timeout);
        }
        return batch;
    }

    /** Receives all that the queue holds now, or throws. */
    void drain() throws Exception {
        stopped = true;
        var end = time.nanos() + DRAIN.toNanos();
        turn.lockInterruptibly();
        try {
            requireOpen();
            consumer.markEnd(timeout);
            while (!consumer.reachedEnd(timeout)) {
                if (time.nanos() >= end) {
                    throw new IOException("the drain of " + name + " has not reached the end of the queue");
                }
                if (take(LARGEST_BATCH, true).isEmpty()) {
                    time.pause(INTERVAL);
                }
            }
            record(new LedgerEvent.QueueDrained(time.nanos(), name));
        } finally {
            turn.unlock();
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the consumer of " + name + " is closed");
        }
    }

    private synchronized void record(Entry entry) {
        if (!closed) {
            recorder.record(entry);
        }
    }

    /** Waits for a call in progress, which ends within its timeout. */
    @Override
    public void close() {
        synchronized (this) {
            stopped = true;
            closed = true;
        }
        turn.lock();
        try {
            consumer.close();
        } finally {
            turn.unlock();
        }
    }
}
