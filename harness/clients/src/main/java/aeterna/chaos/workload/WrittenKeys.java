package aeterna.chaos.workload;

import aeterna.chaos.client.ClientNotices;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes acknowledged keys of every age from writers to readers. Thread-safe.
 *
 * <p>The first generation has the latest keys. Each further one takes every fourth key of the one before, and so reaches four times as far
 * back. Reads take turns on the generations, so they cover lag and old data alike at any write rate. They also ask for a key repeatedly,
 * which shows when it comes back.
 */
public final class WrittenKeys {
    private static final int GENERATION_SIZE = 16;
    private static final int THINNING = 4;

    private final List<Generation> generations = new ArrayList<>();
    private final Generation earlierExperiments = new Generation();
    private final Set<String> inFlight = new HashSet<>();
    private long written;

    private static final class Generation {
        final List<String> keys = new ArrayList<>();
        int next;

        /**
         * A generation that still grows is read backwards. Otherwise it would run away from its readers, which would get only young keys
         * for seconds. Those may be missing because of lag.
         */
        String nextKey(boolean growing) {
            next = Math.floorMod(next + (growing ? -1 : 1), keys.size());
            return keys.get(next);
        }
    }

    /** The same connector, which also notes each key that it has written. */
    public Connector writing(Connector writer) {
        return closing(
                writer,
                (key, deadline) -> writer.send(key, deadline).thenApply(answer -> {
                    if (answer.outcome() == Op.Outcome.OK) {
                        add(key);
                    }
                    return answer;
                }));
    }

    /**
     * The same connector, which asks for written keys. No key is in two requests at once, because a container client's lines are matched
     * by key. While none is free, a request asks for its own key, which was never written.
     */
    public Connector reading(Connector reader) {
        // Each reader has its own turn: with a shared one, two readers could split the generations between them.
        var turns = new AtomicLong();
        return closing(reader, (own, deadline) -> {
            var key = take(turns.getAndIncrement());
            try {
                return reader.send(key.orElse(own), deadline)
                        .whenComplete((answer, failure) -> key.ifPresent(this::release))
                        .thenApply(answer -> of(key, answer));
            } catch (Exception failed) {
                key.ifPresent(this::release);
                throw failed;
            }
        });
    }

    private static Connector.Answer of(Optional<String> key, Connector.Answer answer) {
        return new Connector.Answer(
                answer.outcome(),
                answer.error(),
                answer.instance(),
                answer.timeline(),
                answer.readResult(),
                key.orElse(""),
                answer.disconnect());
    }

    private synchronized void add(String key) {
        if (generations.isEmpty()) {
            generations.add(new Generation());
        }
        var step = 1L;
        for (var level = 0; level < generations.size() && written % step == 0; level++) {
            var keys = generations.get(level).keys;
            if (keys.size() == GENERATION_SIZE) {
                if (level == generations.size() - 1) {
                    generations.add(thinned(keys));
                }
                keys.remove(0);
            }
            keys.add(key);
            step *= THINNING;
        }
        written++;
    }

    private synchronized void addOld(List<String> keys) {
        earlierExperiments.keys.addAll(keys);
    }

    private static Generation thinned(List<String> keys) {
        var older = new Generation();
        for (var index = 0; index < keys.size(); index += THINNING) {
            older.keys.add(keys.get(index));
        }
        return older;
    }

    private synchronized Optional<String> take(long turn) {
        var count = generations.size() + (earlierExperiments.keys.isEmpty() ? 0 : 1);
        for (var skipped = 0; skipped < count; skipped++) {
            var level = (int) ((turn + skipped) % count);
            var generation = level < generations.size() ? generations.get(level) : earlierExperiments;
            for (var tried = 0; tried < generation.keys.size(); tried++) {
                var key = generation.nextKey(level > 0 && level == generations.size() - 1);
                if (inFlight.add(key)) {
                    return Optional.of(key);
                }
            }
        }
        return Optional.empty();
    }

    private synchronized void release(String key) {
        inFlight.remove(key);
    }

    private Connector closing(Connector owner, Connector requests) {
        return new Connector() {
            @Override
            public CompletionStage<Answer> send(String key, Duration deadline) throws Exception {
                return requests.send(key, deadline);
            }

            @Override
            public void shareOldKeys(List<String> keys) {
                addOld(keys);
            }

            @Override
            public void endBaseline(ClientNotices notices) {
                owner.endBaseline(notices);
            }

            @Override
            public Optional<LocalPorts> localPorts() {
                return owner.localPorts();
            }

            @Override
            public void close() {
                owner.close();
            }
        };
    }
}
