package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the writes of a run with the read-back. Each set holds keys, except {@code unread}.
 *
 * @param acknowledged writes that the stack confirmed
 * @param unknown writes without a definite response; they may or may not be stored
 * @param lost acknowledged, but not found with the written value and in its final state, and not {@linkplain #expired expired}
 * @param duplicated found more than once
 * @param stale acknowledged and found, but missing on a lagging instance
 * @param resurrected refused, but found
 * @param unread the clients whose writes could not all be read back
 */
public record Ledger(
        Set<String> acknowledged,
        Set<String> unknown,
        SortedSet<String> lost,
        SortedSet<String> duplicated,
        SortedSet<String> stale,
        SortedSet<String> resurrected,
        SortedSet<String> unread) {
    /** In a read-back, in place of the number of copies: the key is stored with another value than the written one. */
    public static final int CORRUPTED = -1;

    /** In the same place: the record lacks the final state that those before the fault reached, such as a finished job. */
    public static final int UNFINISHED = -2;

    /** In the same place: the record only returned errors while others were served. */
    public static final int UNREADABLE = -3;

    private static final Duration READING = Duration.ofSeconds(5);

    public static Ledger of(History history) {
        return of(history, client -> true);
    }

    /** The ledger of the clients whose names match. */
    public static Ledger of(History history, Predicate<String> clients) {
        var acknowledged = new LinkedHashSet<String>();
        var unknown = new LinkedHashSet<String>();
        var refused = new HashSet<String>();
        var authors = new HashMap<String, String>();
        writes(history).filter(write -> clients.test(write.client())).forEach(write -> {
            authors.put(write.key(), write.client());
            switch (write.outcome()) {
                case OK -> acknowledged.add(write.key());
                case UNKNOWN -> unknown.add(write.key());
                case FAIL -> refused.add(write.key());
                case SHED -> {}
            }
        });

        Map<String, Set<String>> kept = new HashMap<>();
        var duplicated = new TreeSet<String>();
        history.all(Entry.ReadBack.class)
                .filter(read -> clients.test(read.client()))
                .forEach(read -> {
                    if (read.authoritative()) {
                        kept.computeIfAbsent(read.client(), client -> new HashSet<>())
                                .addAll(read.copies().keySet());
                    }
                    read.copies().forEach((key, copies) -> {
                        if (copies > 1) {
                            duplicated.add(key);
                        }
                    });
                });

        var marks = marks(history, clients);
        var expired = expired(history, clients);
        var lost = new TreeSet<String>();
        var unread = new TreeSet<String>();
        for (var key : acknowledged) {
            var author = authors.get(key);
            if (!kept.containsKey(author)) {
                unread.add(author);
            } else if (marks.containsKey(key)
                    ? marks.get(key) != UNREADABLE
                    : !kept.get(author).contains(key) && !expired.contains(key)) {
                lost.add(key);
            }
        }
        var unreadable = marked(UNREADABLE, history, clients);
        unreadable.stream().filter(authors::containsKey).map(authors::get).forEach(unread::add);

        var stale = new TreeSet<String>();
        history.all(Entry.ReadBack.class)
                .filter(read -> !read.authoritative())
                .forEach(read -> acknowledged.stream()
                        .filter(key -> authors.get(key).equals(read.client()))
                        .filter(key -> !lost.contains(key) && !read.copies().containsKey(key))
                        .forEach(stale::add));

        replicaReads(history, clients).forEach(read -> stale.addAll(read.missing()));
        var resurrected = new TreeSet<String>();
        kept.values().stream()
                .flatMap(Collection::stream)
                .filter(key -> refused.contains(key) && !unreadable.contains(key))
                .forEach(resurrected::add);
        return new Ledger(acknowledged, unknown, lost, duplicated, stale, resurrected, unread);
    }

    /** The acknowledged keys that had passed their client's declared expiry when the first read-back ended. */
    public static Set<String> expired(History history, Predicate<String> clients) {
        var expired = new HashSet<String>();
        for (var client : history.clients()) {
            if (client.expiry().isPresent() && clients.test(client.name())) {
                history.all(Entry.ReadBack.class)
                        .filter(read -> read.authoritative() && read.client().equals(client.name()))
                        .findFirst()
                        .ifPresent(read -> expired.addAll(expired(history, client, read.at())));
            }
        }
        return expired;
    }

    /** One client's acknowledged keys that had passed its declared expiry at that moment. */
    public static Set<String> expired(History history, Client client, long moment) {
        return client.expiry().isEmpty()
                ? Set.of()
                : writes(history)
                        .filter(write -> write.acknowledged() && write.client().equals(client.name()))
                        .filter(write -> client.expired(write.sent(), moment))
                        .map(Op::key)
                        .collect(Collectors.toSet());
    }

    /** Whether the lost writes are the oldest ones, by the times of their acknowledgements. Keys keep expiring while they are read. */
    public static boolean likeExpiry(long oldestLost, long newestLost, long oldestFound) {
        return oldestLost < oldestFound && newestLost - READING.toNanos() < oldestFound;
    }

    /** The keys whose best reading has that mark, such as {@link #CORRUPTED}, whether or not their writes were acknowledged. */
    public static SortedSet<String> marked(int mark, History history, Predicate<String> clients) {
        var marks = marks(history, clients);
        marks.values().removeIf(other -> other != mark);
        return new TreeSet<>(marks.keySet());
    }

    private static Map<String, Integer> marks(History history, Predicate<String> clients) {
        var reads = history.all(Entry.ReadBack.class)
                .filter(read -> read.authoritative() && clients.test(read.client()))
                .toList();
        var marks = new HashMap<String, Integer>();
        reads.forEach(read -> read.copies().forEach((key, copies) -> {
            if (copies < 0) {
                marks.merge(key, copies, Math::max);
            }
        }));
        marks.keySet()
                .removeIf(key -> reads.stream().anyMatch(read -> read.copies().getOrDefault(key, 0) > 0));
        return marks;
    }

    /**
     * The acknowledged keys that stayed unreadable in a healthy stack. While pods are missing, or after an early end, such keys may only
     * be waiting for their server.
     */
    public static SortedSet<String> unreadable(History history, Predicate<String> clients) {
        var keys = marked(UNREADABLE, history, clients);
        if (keys.isEmpty()
                || history.voided().isPresent()
                || !history.last(Entry.Looked.class).map(Entry.Looked::steady).orElse(true)) {
            return new TreeSet<>();
        }
        keys.retainAll(writes(history).filter(Op::acknowledged).map(Op::key).collect(Collectors.toSet()));
        return keys;
    }

    /** The writes for safety checks. A write that was answered after its deadline takes the outcome and time of that response. */
    public static Stream<Op> writes(History history) {
        var late = new HashMap<String, LedgerEvent.AnsweredLate>();
        history.all(LedgerEvent.AnsweredLate.class).forEach(ack -> late.put(ack.key(), ack));
        return history.all(Op.class).filter(op -> op.kind() == Op.Kind.WRITE).map(op -> {
            var ack = late.get(op.key());
            return ack == null
                    ? op
                    : new Op(
                            op.client(),
                            op.kind(),
                            op.connection(),
                            op.scheduled(),
                            op.sent(),
                            ack.at(),
                            ack.outcome(),
                            op.key(),
                            ack.outcome() == Op.Outcome.OK ? "" : op.error(),
                            ack.instance(),
                            ack.timeline());
        });
    }

    /** How many acknowledged writes the read-back found. */
    public static long found(History history) {
        var acknowledged = writes(history).filter(Op::acknowledged).map(Op::key).collect(Collectors.toSet());
        return history.all(Entry.ReadBack.class)
                .filter(Entry.ReadBack::authoritative)
                .flatMap(read -> read.copies().entrySet().stream())
                .filter(key -> key.getValue() > 0)
                .map(Map.Entry::getKey)
                .filter(acknowledged::contains)
                .distinct()
                .count();
    }

    /** The last result for each of these clients on each Ready replica. */
    public static List<LedgerEvent.ReplicaRead> replicaReads(History history, Predicate<String> clients) {
        var latest = new LinkedHashMap<List<String>, LedgerEvent.ReplicaRead>();
        history.all(LedgerEvent.ReplicaRead.class)
                .filter(read -> clients.test(read.client()))
                .forEach(read -> latest.put(List.of(read.client(), read.pod()), read));
        return latest.values().stream()
                .filter(read -> read.state() != LedgerEvent.ReplicaState.NOT_READY)
                .toList();
    }

    /** True if the writes of every client were read back. */
    public boolean complete() {
        return unread.isEmpty();
    }
}
