package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Reads each key of a register workload. A value below the highest known one may be lag. Thread-safe. */
final class FinalReads extends FinalReader<String, RegisterReply> {

    /** More keys than this share a connection, because a login for each would take too long. */
    private static final int FEW_KEYS = 50;

    private final RegisterProcess.ProcessContext context;
    private final Map<String, Long> pending = new LinkedHashMap<>();
    private final Map<String, KeyOp> tooLow = new LinkedHashMap<>();

    private OptionalLong began = OptionalLong.empty();

    /** When each key's expected values became known. */
    private final Map<String, NavigableMap<Long, Long>> known = new HashMap<>();

    private long newestVisible = Long.MIN_VALUE;
    private long lastAdvance = Long.MIN_VALUE;
    private final Map<String, Long> highest = new HashMap<>();
    private BiPredicate<String, Long> acceptable = (key, value) -> true;

    FinalReads(RegisterProcess.ProcessContext context) {
        super(context.client().toString(), context.time(), context.recorder(), RegisterReply::of);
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

    @Override
    protected Collection<String> pending() {
        return pending.keySet();
    }

    @Override
    protected ReadChannel<String, RegisterReply> connect() {
        var reused = pending.size() > FEW_KEYS;
        var connector = context.client().connect(reused ? Op.Connection.REUSED : Op.Connection.NEW, context.time());
        return new ReadChannel<>(
                key -> RegisterSelfTest.await(connector, request(key), context.client(), context.time()),
                connector::close,
                reused);
    }

    private static RegisterRequest request(String key) {
        return new RegisterRequest(KeyFunction.FINAL_READ, key, 0, 0);
    }

    @Override
    protected void ended(String key, long sent, RegisterReply reply) throws IOException {
        var read = context.operation(0, "", request(key), sent, reply);
        began = OptionalLong.of(began.orElse(sent));
        if (!read.ok()) {
            failed(read, sent - Math.max(began.getAsLong(), lastAdvance), reply.error());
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
    @Override
    protected void giveUp() {
        tooLow.values().stream()
                .filter(read -> lastAdvance == Long.MIN_VALUE || !arrivals.awaited(read.sent(), () -> 0))
                .forEach(context.recorder()::record);
        tooLow.clear();
        pending.clear();
    }
}
