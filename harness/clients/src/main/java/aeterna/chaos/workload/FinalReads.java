package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Reads each key of a workload once more, after its processes have stopped. {@link LedgerReader} repeats the attempt. A value below the
 * highest known one is read again for as long as {@link Arrivals} takes it for lag. Thread-safe.
 */
final class FinalReads {
    /** How long failing reads are repeated. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** More keys than this share a connection, because a login for each would take too long. */
    private static final int FEW_KEYS = 50;

    private final RegisterProcess.ProcessContext context;
    private final Map<String, Long> pending = new LinkedHashMap<>();
    private final Map<String, KeyOp> tooLow = new LinkedHashMap<>();
    private final Object attempt = new Object();
    private RegisterConnector connector;
    private OptionalLong began = OptionalLong.empty();
    private final Arrivals arrivals = new Arrivals();

    /** When each key's expected values became known. */
    private final Map<String, NavigableMap<Long, Long>> known = new HashMap<>();

    private long newestVisible = Long.MIN_VALUE;
    private long lastAdvance = Long.MIN_VALUE;
    private final Map<String, Long> highest = new HashMap<>();
    private BiPredicate<String, Long> acceptable = (key, value) -> true;
    private boolean reusing;
    private boolean closed;

    FinalReads(RegisterProcess.ProcessContext context) {
        this.context = context;
    }

    /** Adds a key, whose final value should be at least that. */
    synchronized void expect(String key, long least) {
        pending.merge(key, least, Math::max);
        var values = known.computeIfAbsent(key, any -> new TreeMap<>());
        // A key without an order of values is expected with the same one after each write.
        if (least == KeyOp.GARBLED || values.isEmpty() || least > values.lastKey()) {
            values.put(least, context.time().nanos());
        }
    }

    /** Treats any other value of a key like one that is too low. */
    synchronized void accept(BiPredicate<String, Long> values) {
        acceptable = values;
    }

    synchronized boolean unfinished() {
        return !pending.isEmpty();
    }

    /** @throws IOException if a read failed, and may be repeated */
    void read() throws IOException, InterruptedException {
        // An attempt that timed out may still be running, and a process sends one request at a time.
        synchronized (attempt) {
            var time = context.time();
            for (var key : begin()) {
                if (!unfinished()) {
                    return;
                }
                var request = new RegisterRequest(KeyFunction.FINAL_READ, key, 0, 0);
                var sent = time.nanos();
                var reply = send(request);
                ended(context.operation(0, "", request, sent, reply), reply.error());
            }
            if (reusing()) {
                disconnect();
            }
        }
    }

    private synchronized boolean reusing() {
        return reusing;
    }

    private RegisterReply send(RegisterRequest request) throws InterruptedException {
        try {
            return RegisterSelfTest.await(connector(), request, context.client(), context.time());
        } catch (InterruptedException stopped) {
            disconnect();
            throw stopped;
        } catch (Problem broken) {
            disconnect();
            return RegisterReply.of(Reply.fail(broken.getMessage()));
        }
    }

    private synchronized List<String> begin() {
        began = OptionalLong.of(began.orElse(context.time().nanos()));
        return List.copyOf(pending.keySet());
    }

    /** New connections, so that a repeated read may reach another pod. */
    private synchronized RegisterConnector connector() throws InterruptedException {
        if (closed) {
            throw new InterruptedException();
        }
        if (connector == null) {
            reusing = pending.size() > FEW_KEYS;
            connector = context.client().connect(reusing ? Op.Connection.REUSED : Op.Connection.NEW, context.time());
        }
        return connector;
    }

    private synchronized void ended(KeyOp read, String error) throws IOException {
        if (!pending.containsKey(read.key())) {
            return;
        }
        var waited = Duration.ofNanos(read.sent() - Math.max(began.orElseThrow(), lastAdvance));
        if (!read.ok()) {
            if (waited.compareTo(TIMEOUT) < 0) {
                throw new IOException("the final read of " + context.client() + " failed: " + error);
            }
            context.recorder().record(read);
            giveUp();
            return;
        }
        if (highest.isEmpty()) {
            arrivals.arrived(read.sent());
        }
        var low = read.value() < pending.get(read.key()) || !acceptable.test(read.key(), read.value());
        if (read.value() > highest.getOrDefault(read.key(), Long.MAX_VALUE)
                || (!low && tooLow.containsKey(read.key()))) {
            lastAdvance = read.sent();
            arrivals.arrived(read.sent());
        }
        highest.merge(read.key(), read.value(), Math::max);
        if (acceptable.test(read.key(), read.value())) {
            Optional.ofNullable(known.get(read.key()).floorEntry(read.value()))
                    .ifPresent(visible -> newestVisible = Math.max(newestVisible, visible.getValue()));
        }
        if (low) {
            tooLow.put(read.key(), read);
        }
        if (!low || !arrivals.awaited(read.sent(), this::pause)) {
            context.recorder().record(read);
            tooLow.remove(read.key());
            pending.remove(read.key());
        }
    }

    private long pause() {
        return Arrivals.pause(newestVisible, tooLow.values().stream().mapToLong(read -> {
            var values = known.get(read.key());
            return Optional.ofNullable(values.higherEntry(read.value()))
                    .orElseGet(values::lastEntry)
                    .getValue();
        }));
    }

    /** A low value stands unless a later read replaced it, or values were still arriving. Such a key has no final read. */
    private synchronized void giveUp() {
        tooLow.values().stream()
                .filter(read -> lastAdvance == Long.MIN_VALUE || !arrivals.awaited(read.sent(), () -> 0))
                .forEach(context.recorder()::record);
        tooLow.clear();
        pending.clear();
    }

    private void disconnect() {
        RegisterConnector open;
        synchronized (this) {
            open = connector;
            connector = null;
        }
        if (open != null) {
            open.close();
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
            giveUp();
        }
        disconnect();
    }
}
