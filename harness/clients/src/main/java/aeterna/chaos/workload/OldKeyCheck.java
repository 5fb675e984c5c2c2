package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Reads one client's keys in the ledger: a required number of them, and as many more as fit into {@link #BUDGET}. Wrong answers are
 * read again for as long as {@link Arrivals} takes them for lag. Thread-safe.
 */
final class OldKeyCheck implements Workload.Running {
    /** With the pause before the check, and a last read that takes longer than predicted, it stays below 5 s. */
    private static final Duration BUDGET = Duration.ofMillis(2500);

    private static final int MOST_GROWTH = 16;

    /** Limits one read, and the lost keys that the history lists. */
    private static final int MOST_OPEN = 2000;

    private static final int MOST_CONFIRMED = 20_000;

    private final WrittenData data;
    private final KeyArchive archive;
    private final List<LedgerKey> recent;
    private final int rollback;
    private final IntSupplier requirement;
    private final Clock clock;
    private final Recorder recorder;
    private final int total;
    private final String partialSince;

    private final Deque<LedgerKey> upcoming = new ArrayDeque<>();
    private final Map<String, LedgerKey> unanswered = new LinkedHashMap<>();
    private final Map<String, WrongKey> doubtful = new LinkedHashMap<>();
    private final List<WrongKey> lost = new ArrayList<>();
    private final Set<String> confirmed = new HashSet<>();
    private Arrivals arrivals = new Arrivals();
    private Iterator<List<LedgerKey>> batches;
    private int required;
    private int taken;
    private int expired;
    private int affordable;
    private long spent;
    private long oldestFound = Long.MAX_VALUE;
    private long newestRecent = Long.MIN_VALUE;
    private int recorded = -1;
    private boolean closed;

    private record WrongKey(LedgerKey key, long value) {
        @Override
        public String toString() {
            var name = key.origin().isEmpty() ? key.key() : key.key() + " of " + key.origin();
            if (value == KeyOp.ABSENT) {
                return name + " is missing";
            }
            return name + " has the value " + value
                    + (key.allowed().contains(KeyOp.ABSENT)
                            ? " after its delete"
                            : " instead of " + Collections.max(key.allowed()));
        }
    }

    /**
     * Records the keys as unread, so that a check that never runs does not pass.
     *
     * @param recent keys of the current experiment to read as well
     * @param rollback the number of the rollback that waits for this check; 0 at the end of the experiment
     * @param requirement how many keys must be read however long it takes; asked when the reading starts
     */
    OldKeyCheck(
            WrittenData data,
            KeyArchive archive,
            List<LedgerKey> recent,
            int rollback,
            IntSupplier requirement,
            Clock clock,
            Recorder recorder) {
        this.data = data;
        this.archive = archive;
        this.recent = recent;
        this.rollback = rollback;
        this.requirement = requirement;
        this.clock = clock;
        this.recorder = recorder;
        total = archive.size() + recent.size();
        partialSince = archive.partialSince();
        required = total;
        recordProgress();
    }

    @Override
    public List<Entry.ReadBack> readBack() throws Exception {
        var began = clock.nanos();
        var retried = retried();
        if (!retried.isEmpty()) {
            read(retried);
            decide(began);
        }
        for (var keys = next(); !keys.isEmpty(); keys = next()) {
            var asked = clock.nanos();
            var answered = read(keys);
            account(answered, clock.nanos() - asked);
            if (clock.since(began).compareTo(BUDGET) >= 0) {
                break;
            }
        }
        return List.of();
    }

    private int read(List<String> keys) throws Exception {
        var answers = new ConcurrentHashMap<String, Long>();
        try {
            data.read(keys, answers::put);
        } finally {
            merge(answers);
        }
        if (answers.isEmpty()) {
            throw new IOException("no old key of " + data.client() + " could be read");
        }
        return answers.size();
    }

    private synchronized List<String> retried() {
        return List.copyOf(doubtful.keySet());
    }

    /** The keys to read next. Once a key is taken it needs an answer, or keys that only return errors would pass. */
    private synchronized List<String> next() {
        if (closed) {
            return List.of();
        }
        if (batches == null) {
            required = Math.min(total, requirement.getAsInt());
            batches = archive.inReadingOrder(recent);
        }
        if (unanswered.isEmpty() && takesMore()) {
            while (upcoming.isEmpty() && batches.hasNext()) {
                upcoming.addAll(batches.next());
            }
            if (upcoming.isEmpty()) {
                throw new IllegalStateException("the ledger of " + data.client() + " changed during its check");
            }
            var count = Math.min(MOST_OPEN - doubtful.size(), Math.max(required - taken, affordable));
            for (; count > 0 && !upcoming.isEmpty(); count--, taken++) {
                var key = upcoming.remove();
                data.recall(key);
                unanswered.put(key.key(), key);
            }
        }
        return List.copyOf(unanswered.keySet());
    }

    /** A loss ends the check: each further batch would wait for its keys too, and add them all to the history. */
    private boolean takesMore() {
        return taken < total && lost.isEmpty() && doubtful.size() < MOST_OPEN && (taken < required || affordable > 0);
    }

    /** Another read must fit even if its size does not matter, as for a store that can only list its keys. */
    private synchronized void account(int answered, long took) {
        spent += took;
        var fits = Math.min(MOST_GROWTH, (BUDGET.toNanos() - spent) / (double) Math.max(1, took));
        affordable = fits < 1 ? 0 : (int) (fits * answered);
    }

    private synchronized void merge(Map<String, Long> answers) {
        answers.forEach((name, value) -> {
            var key = doubtful.containsKey(name) ? doubtful.get(name).key() : unanswered.remove(name);
            if (key == null) {
                return;
            }
            if (key.allowed().contains(value)) {
                doubtful.remove(name);
                found(key);
            } else if (data.expired(key.acknowledged(), clock.nanos())) {
                doubtful.remove(name);
                expired++;
            } else {
                doubtful.put(name, new WrongKey(key, value));
            }
        });
        if (doubtful.isEmpty()) {
            arrivals = new Arrivals();
        }
        recordProgress();
    }

    private void found(LedgerKey key) {
        if (confirmed.size() < MOST_CONFIRMED) {
            confirmed.add(key.key());
        }
        if (!key.allowed().contains(KeyOp.ABSENT)) {
            oldestFound = Math.min(oldestFound, key.acknowledged());
        }
        if (key.origin().isEmpty()) {
            newestRecent = Math.max(newestRecent, key.acknowledged());
        }
    }

    /** Keys of earlier experiments have arrived once, so no pause between their writes explains their absence. */
    private synchronized void decide(long began) {
        var pause = Arrivals.pause(
                newestRecent,
                doubtful.values().stream()
                        .map(WrongKey::key)
                        .filter(key -> key.origin().isEmpty())
                        .mapToLong(LedgerKey::acknowledged));
        if (!arrivals.lagging(doubtful.size(), pause, began, clock.nanos())) {
            lost.addAll(doubtful.values());
            doubtful.clear();
            recordProgress();
        }
    }

    private synchronized void recordProgress() {
        var decided = (int) progress();
        if (total == 0 || closed || (recorded == decided && lost.isEmpty())) {
            return;
        }
        recorded = decided;
        var now = clock.nanos();
        var planned = lost.isEmpty() ? Math.max(required, taken) : taken;
        var acknowledged =
                lost.stream().mapToLong(wrong -> wrong.key().acknowledged()).summaryStatistics();
        var loss = lost.isEmpty()
                ? Optional.<LedgerEvent.OldLoss>empty()
                : Optional.of(new LedgerEvent.OldLoss(
                        acknowledged.getMin(),
                        Ledger.likeExpiry(acknowledged.getMin(), acknowledged.getMax(), oldestFound)
                                && lost.stream().allMatch(wrong -> wrong.value() == KeyOp.ABSENT),
                        partialSince));
        recorder.record(new LedgerEvent.OldKeysRead(
                now,
                data.client(),
                data.overwritten(),
                planned - expired,
                planned - decided,
                lost.stream().map(WrongKey::toString).sorted().toList(),
                total - expired,
                rollback,
                loss));
    }

    /** Whether a key is lost that was acknowledged before that moment. */
    synchronized boolean foundLossBefore(long moment) {
        return lost.stream().anyMatch(wrong -> wrong.key().acknowledged() < moment);
    }

    /** Whether keys had a wrong answer, and are not known to be lost yet. */
    synchronized boolean awaitsKeys() {
        return !doubtful.isEmpty();
    }

    synchronized boolean readAll() {
        return progress() == total;
    }

    /** Keys that had their right value. */
    synchronized Set<String> confirmed() {
        return new HashSet<>(confirmed);
    }

    @Override
    public synchronized boolean mayFindMore() {
        return !unanswered.isEmpty() || !doubtful.isEmpty() || takesMore();
    }

    @Override
    public synchronized long progress() {
        return (long) taken - unanswered.size() - doubtful.size();
    }

    @Override
    public void stop() {}

    @Override
    public boolean idle() {
        return true;
    }

    /** Reads and records nothing more. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
