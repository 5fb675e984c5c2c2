package aeterna.chaos.model;

import aeterna.chaos.model.Op.ReadResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what each "not found" for an acknowledged key means.
 *
 * <ul>
 *   <li>It is lag while the key is younger than the {@linkplain #allowance allowance}.
 *   <li>It is right if the key has passed its declared expiry.
 *   <li>It is a loss if the key never comes back, although newer keys are found. The read-back judges losses.
 *   <li>Otherwise it is a failed request.
 * </ul>
 */
public final class AbsentReads {
    /** The most lag that a baseline can justify. */
    private static final Duration LONGEST_LAG = Duration.ofSeconds(60);

    /** Stands for the acknowledgement of a key from an earlier experiment. */
    private static final long EARLIER = Long.MIN_VALUE;

    private final Map<String, Op> writes = new HashMap<>();
    private final Set<Op> failed = new HashSet<>();

    /** For each writer, the earliest acknowledgement of a key that reached a Ready replica only during the read-back. */
    private final Map<String, Long> oldestLate = new HashMap<>();

    private final Duration allowance;
    private long firstLoss = Long.MAX_VALUE;
    private long failedAfterFault;

    private AbsentReads(History history) {
        var setting = history.began().judging().lag();
        if (history.all(Op.class).noneMatch(AbsentReads::absent)) {
            allowance = setting;
            return;
        }
        Ledger.writes(history).forEach(write -> writes.put(write.key(), write));
        var expiring = history.clients().stream()
                .filter(client -> client.expiry().isPresent())
                .toList();
        var reads = history.all(Op.class)
                .filter(op -> (absent(op) && !expired(op, expiring)) || op.readResult() == ReadResult.FOUND)
                .toList();
        allowance = Collections.max(List.of(setting, shownByBaseline(reads, history)));
        // The runner asks while it measures, and usually every absence is lag.
        if (reads.stream().noneMatch(read -> absent(read) && !young(read))) {
            return;
        }
        var lostSince = lostSince(reads, history);
        reads.stream().collect(Collectors.groupingBy(Op::client)).values().forEach(own -> judge(own, lostSince));
        var fault = history.injectedAt().orElse(Long.MAX_VALUE);
        failedAfterFault = failed.stream().filter(read -> read.ended() >= fault).count();
        Ledger.replicaReads(history, client -> true).forEach(last -> noteLateKeys(last, history));
    }

    /** Keys that never arrive are left to the promises about data. */
    private void noteLateKeys(LedgerEvent.ReplicaRead last, History history) {
        var neverArrived = new HashSet<>(last.missing());
        history.all(LedgerEvent.ReplicaRead.class)
                .filter(read ->
                        read.client().equals(last.client()) && read.pod().equals(last.pod()))
                .flatMap(read -> read.missing().stream())
                .filter(key -> !neverArrived.contains(key) && writes.containsKey(key))
                .map(writes::get)
                .forEach(write -> oldestLate.merge(write.client(), write.ended(), Math::min));
    }

    public static AbsentReads of(History history) {
        return new AbsentReads(history);
    }

    /** For how long after its acknowledgement a key may be absent. */
    public Duration allowance() {
        return allowance;
    }

    /** When a read first missed a key that seems to be lost. */
    public OptionalLong firstLoss() {
        return firstLoss == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(firstLoss);
    }

    /** The request as a failure if its "not found" is neither lag nor a loss; otherwise unchanged. */
    public Op judged(Op op) {
        if (!absent(op) || !failed.contains(op)) {
            return op;
        }
        return new Op(
                op.client(),
                op.kind(),
                op.connection(),
                op.scheduled(),
                op.sent(),
                op.ended(),
                Op.Outcome.FAIL,
                op.key(),
                "\"not found\" for keys that were acknowledged more than " + Words.of(allowance) + " earlier",
                op.instance(),
                op.timeline(),
                ReadResult.ABSENT);
    }

    /**
     * Whether a {@linkplain #judged judged} read failed for a cause that outlasted the observation: a Ready replica was still copying keys
     * that were due at the time of the read. Reads only sample the keys, so they can hit such a gap rarely.
     */
    public boolean causeRemained(Op read) {
        var write = read.readResult() == ReadResult.ABSENT && !read.ok() ? writes.get(read.key()) : null;
        return write != null
                && oldestLate.getOrDefault(write.client(), Long.MAX_VALUE) < read.sent() - allowance.toNanos();
    }

    /**
     * Whether a {@linkplain #judged judged} read shows missing data and is no stray error. Only a single such read can be one: a store
     * does not miss a key by chance, and a gap that reads rarely hit is still there between them.
     */
    public boolean showsGap(Op read) {
        return read.readResult() == ReadResult.ABSENT && !read.ok() && (failedAfterFault > 1 || causeRemained(read));
    }

    private static boolean absent(Op op) {
        return op.readResult() == ReadResult.ABSENT && op.ok();
    }

    private boolean expired(Op read, List<Client> expiring) {
        var write = expiring.isEmpty() ? null : writes.get(read.key());
        return write != null
                && expiring.stream()
                        .anyMatch(writer ->
                                writer.name().equals(write.client()) && writer.expired(write.sent(), read.ended()));
    }

    private boolean young(Op read) {
        return acknowledged(read) >= read.sent() - allowance.toNanos();
    }

    private long acknowledged(Op read) {
        var write = writes.get(read.key());
        return write == null ? EARLIER : write.ended();
    }

    /** Twice the lag that was seen, because reads only sample it. If no new key was found yet, the lag is longer than the baseline. */
    private Duration shownByBaseline(List<Op> reads, History history) {
        var fault = history.injectedAt().orElse(Long.MAX_VALUE);
        var baseline = reads.stream()
                .filter(read -> read.ended() < fault && acknowledged(read) != EARLIER)
                .toList();
        var lag = baseline.stream()
                .filter(AbsentReads::absent)
                .mapToLong(read -> read.sent() - acknowledged(read))
                .max();
        if (lag.isPresent() && baseline.stream().allMatch(AbsentReads::absent)) {
            return LONGEST_LAG;
        }
        return Duration.ofNanos(Math.min(LONGEST_LAG.toNanos(), 2 * lag.orElse(0)));
    }

    /** The keys that seem to be lost, each with the first of its last absences. */
    private Map<String, Long> lostSince(List<Op> reads, History history) {
        var newestFound = new HashMap<String, Long>();
        var missing = new HashMap<String, Op>();
        var overtaken = new HashSet<String>();
        for (var read : reads) {
            if (absent(read)) {
                missing.putIfAbsent(read.key(), read);
                if (newestFound.getOrDefault(read.client(), EARLIER) > acknowledged(read)) {
                    overtaken.add(read.key());
                }
            } else {
                newestFound.merge(read.client(), acknowledged(read), Math::max);
                missing.remove(read.key());
                overtaken.remove(read.key());
            }
        }
        var readBacks = history.all(Entry.ReadBack.class)
                .filter(Entry.ReadBack::authoritative)
                .collect(Collectors.groupingBy(Entry.ReadBack::client));
        var oldKeysIntact = oldKeysIntact(history);
        var lost = new HashMap<String, Long>();
        missing.forEach((key, read) -> {
            var checks = writes.containsKey(key) ? readBacks.get(writes.get(key).client()) : null;
            var gone = checks == null
                    ? overtaken.contains(key) && (writes.containsKey(key) || !oldKeysIntact)
                    : newestFound.getOrDefault(read.client(), EARLIER) > acknowledged(read)
                            && checks.stream().noneMatch(check -> check.copies().getOrDefault(key, 0) > 0);
            if (gone) {
                lost.put(key, read.ended());
            }
        });
        return lost;
    }

    /** Whether the final check of earlier experiments' keys is complete and found them all. It includes those that clients read. */
    private static boolean oldKeysIntact(History history) {
        var latest = new HashMap<String, LedgerEvent.OldKeysRead>();
        history.all(LedgerEvent.OldKeysRead.class)
                .filter(check -> !check.overwritten() && check.rollback() == 0)
                .forEach(check -> latest.put(check.client(), check));
        return latest.values().stream()
                .allMatch(check -> check.unread() == 0 && check.wrong().isEmpty());
    }

    /** A young key's absence between two failures shows no service, so it does not split an outage. */
    private void judge(List<Op> reads, Map<String, Long> lostSince) {
        var young = new ArrayList<Op>();
        var failing = false;
        for (var read : reads) {
            if (absent(read) && young(read)) {
                young.add(read);
                continue;
            }
            var lost = absent(read) && read.ended() >= lostSince.getOrDefault(read.key(), Long.MAX_VALUE);
            var fails = absent(read) && !lost;
            if (lost) {
                firstLoss = Math.min(firstLoss, read.ended());
            }
            if (fails) {
                failed.add(read);
                failed.addAll(failing ? young : List.of());
            }
            failing = fails;
            young.clear();
        }
    }
}
