package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Reads old keys after a client's own read-back. A wrong answer stands once no key has come right for {@link LedgerReader#LAG},
 * because a replica that catches up is not a loss. Thread-safe.
 */
final class OldKeyCheck implements Workload.Running {

    private final Workload.Running part;
    private final WrittenData data;
    private final Clock clock;
    private final Recorder recorder;
    private final KeyArchive archive;
    private final BooleanSupplier sampleSuffices;

    /** The keys of the current batch that have no final result. */
    private final Map<String, KeyArchive.OldKey> pending = new LinkedHashMap<>();

    private final Map<String, Long> wrongSince = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();
    private Iterator<List<KeyArchive.OldKey>> batches = Collections.emptyIterator();
    private int planned;
    private int decided;
    private long lastArrival = Long.MIN_VALUE;
    private int recorded = -1;
    private boolean closed;
    private volatile boolean ownRead;

    /** Records the keys as unread, so that a check that never runs does not pass. */
    OldKeyCheck(
            Workload.Running part, KeyArchive archive, BooleanSupplier sampleSuffices, Clock clock, Recorder recorder) {
        this.archive = archive;
        this.sampleSuffices = sampleSuffices;
        this.part = part;
        this.clock = clock;
        this.recorder = recorder;
        data = part.written().orElseThrow();
        planned = archive.size();
        recordProgress();
    }

    @Override
    public List<Entry.ReadBack> readBack() throws Exception {
        if (!ownRead) {
            var own = part.readBack();
            if (!part.mayFindMore()) {
                plan();
            }
            return own;
        }
        var began = clock.nanos();
        var answers = new ConcurrentHashMap<String, Long>();
        try {
            data.read(unread(), answers::put);
        } finally {
            merge(began, answers);
        }
        if (answers.isEmpty() && mayFindMore()) {
            throw new IOException("no old key of " + data.client() + " could be read");
        }
        return List.of();
    }

    private synchronized void plan() {
        if (ownRead) {
            return;
        }
        if (planned > KeyArchive.SAMPLED_KEYS && sampleSuffices.getAsBoolean()) {
            var sample = archive.sample();
            planned = sample.size();
            batches = List.of(sample).iterator();
        } else {
            batches = archive.all();
        }
        ownRead = true;
    }

    private synchronized List<String> unread() {
        if (pending.isEmpty() && batches.hasNext()) {
            wrongSince.clear();
            batches.next().forEach(key -> pending.put(key.key(), key));
        }
        return List.copyOf(pending.keySet());
    }

    private synchronized void merge(long began, Map<String, Long> answers) {
        var before = pending.size();
        var right = pending.values().stream()
                .filter(old -> answers.containsKey(old.key()))
                .collect(Collectors.partitioningBy(old -> old.allowed().contains(answers.get(old.key()))));
        for (var old : right.get(true)) {
            pending.remove(old.key());
            if (wrongSince.containsKey(old.key())) {
                lastArrival = clock.nanos();
            }
        }
        for (var old : right.get(false)) {
            wrongSince.putIfAbsent(old.key(), clock.nanos());
            if (began - Math.max(wrongSince.get(old.key()), lastArrival) >= LedgerReader.LAG.toNanos()) {
                pending.remove(old.key());
                wrong.add(old.key() + " of " + old.origin() + " " + defect(old, answers.get(old.key())));
            }
        }
        decided += before - pending.size();
        recordProgress();
    }

    private static String defect(KeyArchive.OldKey old, long value) {
        if (value == KeyOp.ABSENT) {
            return "is missing";
        }
        return "has the value " + value
                + (old.allowed().contains(KeyOp.ABSENT)
                        ? " after its delete"
                        : " instead of " + Collections.max(old.allowed()));
    }

    private synchronized void recordProgress() {
        if (planned > 0 && !closed && recorded != decided) {
            recorded = decided;
            recorder.record(new LedgerEvent.OldKeysRead(
                    clock.nanos(), data.client(), data.overwritten(), planned, planned - decided, wrong));
        }
    }

    WrittenData data() {
        return data;
    }

    synchronized boolean foundLoss() {
        return !wrong.isEmpty();
    }

    /** The first batch with a loss ends the check: each further one would wait for its keys too, and add them all to the history. */
    @Override
    public synchronized boolean mayFindMore() {
        return !ownRead || !pending.isEmpty() || (wrong.isEmpty() && decided < planned);
    }

    @Override
    public synchronized long progress() {
        return decided;
    }

    @Override
    public void stop() {
        part.stop();
    }

    @Override
    public boolean idle() {
        return part.idle();
    }

    /** Records nothing more. The client is closed by the workload that started it. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
