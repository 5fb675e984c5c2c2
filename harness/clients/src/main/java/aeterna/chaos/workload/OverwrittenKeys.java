package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.consistency.FinalValues;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The data of {@link Overwrites}. It sees the workload's operations on their way to the history. Thread-safe. */
final class OverwrittenKeys implements WrittenData, Recorder {

    /** A slow store is read in several attempts, because each attempt that times out is reported as a failure. */
    private static final Duration ATTEMPT = Duration.ofSeconds(15);

    private final RegisterClient store;
    private final Timekeeper time;
    private final Recorder history;
    private final Map<String, List<KeyOp>> ops = new HashMap<>();

    OverwrittenKeys(RegisterClient store, Timekeeper time, Recorder history) {
        this.store = store;
        this.time = time;
        this.history = history;
    }

    @Override
    public void record(Entry entry) {
        if (entry instanceof KeyOp op) {
            synchronized (this) {
                ops.computeIfAbsent(op.key(), key -> new ArrayList<>()).add(op);
            }
        }
        history.record(entry);
    }

    /** Whether a key that was written may end with that value. */
    synchronized boolean allows(String key, long value) {
        return new FinalValues(ops.get(key)).allowed().contains(value);
    }

    @Override
    public String client() {
        return store.toString();
    }

    @Override
    public boolean overwritten() {
        return true;
    }

    @Override
    public synchronized List<LedgerKey> expected() {
        var expected = new ArrayList<LedgerKey>();
        new TreeMap<>(ops).forEach((key, ofKey) -> {
            var values = new FinalValues(ofKey);
            values.lastAcknowledged()
                    .filter(last -> values.violation().isEmpty())
                    .ifPresent(last -> expected.add(new LedgerKey(key, values.allowed(), last.sent(), "")));
        });
        return expected;
    }

    @Override
    public void read(List<String> keys, BiConsumer<String, Long> answers) throws IOException, InterruptedException {
        var began = time.nanos();
        try (var connector = store.connect(Op.Connection.REUSED, time)) {
            for (var key : keys) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                var reply = RegisterSelfTest.await(
                        connector, new RegisterRequest(KeyFunction.FINAL_READ, key, 0, 0), store, time);
                if (!reply.answered()) {
                    throw new IOException("an old key of " + store + " cannot be read: " + reply.error());
                }
                answers.accept(key, reply.value());
                if (time.since(began).compareTo(ATTEMPT) >= 0) {
                    return;
                }
            }
        }
    }
}
