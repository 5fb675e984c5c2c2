package aeterna.chaos.workload;

import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The acknowledged writes of a whole run. It carries them from one experiment to the next, so that each also checks old data. Only one
 * experiment may run at a time. Thread-safe.
 */
public final class RunLedger {
    /** The keys that a safety search reads in each stretch, however long that takes. */
    private static final int SEARCH_SAMPLE = KeyArchive.LARGE_SAMPLE;

    /** Clients read only old keys that outlast any experiment, because a history does not say when they expire. */
    private static final Duration SHARED_LIFE = Duration.ofDays(1);

    private static final Duration CONFIRMATION = Duration.ofSeconds(10);

    /** The search that safety-only experiments belong to. Without one, each of them reads all old keys. */
    public interface LedgerOwner {
        /** Whether the check that starts now may read only a sample, because a later one will read all keys. Called on any thread. */
        default boolean sampleSuffices() {
            return false;
        }

        /** The stack's data is about to be deleted, so nothing will check its keys again. */
        default void keysDiscarded() {}
    }

    /** What an experiment did to the data. It decides which keys later experiments must find. */
    public enum DataOutcome {
        /** No loss was found, except within a loss window. */
        INTACT,
        /** Data was lost, or was allowed to be. Only the keys that were read afterwards are kept. */
        DAMAGED,
        /** A replica lacks keys, so a later read of any key could fail for the same reason. */
        REPLICAS_DIFFER
    }

    private final Map<String, KeyArchive> archives = new HashMap<>();
    private final List<WriterWithOldKeys> clients = new ArrayList<>();
    private String origin = "";
    private DataOutcome outcome = DataOutcome.INTACT;
    private ToLongFunction<String> lossAllowedSince = client -> Long.MAX_VALUE;
    private boolean disturbed;
    private boolean userCodeRan;
    private int rollbacks;
    private LedgerOwner owner = new LedgerOwner() {};

    /** Applies to the experiments that start from now on. */
    public synchronized void ownedBy(LedgerOwner search) {
        owner = search;
    }

    /**
     * The same clients, which read old keys after their own.
     *
     * @param safetyOnly whether to read all old keys, or the owner's sample. Otherwise the check takes a few seconds at most
     */
    public Workload checking(String experiment, boolean safetyOnly, Workload workload) {
        return (time, recorder) -> {
            var running = workload.start(time, recorder);
            Map<Workload.Running, Workload.Running> checked;
            try {
                checked = begin(experiment, safetyOnly, running.parts(), time, recorder);
            } catch (RuntimeException failed) {
                running.close();
                throw failed;
            }
            return new RunningTogether(List.of(running)) {
                @Override
                public List<Workload.Running> parts() {
                    return running.parts().stream()
                            .map(part -> checked.getOrDefault(part, part))
                            .toList();
                }

                @Override
                public void close() {
                    checked.values().forEach(Workload.Running::close);
                    super.close();
                }
            };
        };
    }

    private synchronized Map<Workload.Running, Workload.Running> begin(
            String experiment, boolean safetyOnly, List<Workload.Running> parts, Timekeeper time, Recorder recorder) {
        archivePrevious();
        var search = owner;
        var checked = new HashMap<Workload.Running, Workload.Running>();
        for (var part : parts) {
            part.written().ifPresent(data -> {
                var archive = archives.computeIfAbsent(data.client(), client -> new KeyArchive(client.hashCode()));
                archive.expire(acknowledged -> data.expired(acknowledged, time.nanos()));
                var shared = archive.reserveSample();
                // A search is about any loss, whichever of its events caused it.
                var intact = !(archive.unwatched() || ((disturbed || userCodeRan) && !safetyOnly))
                        || confirm(data, archive, shared, time, recorder);
                if (intact) {
                    shared.forEach(data::recall);
                }
                // Readers of missing keys would make the baseline unsteady.
                part.shareOldKeys((intact ? shared.stream() : Stream.<LedgerKey>empty())
                        .filter(key -> !data.expired(key.acknowledged(), time.nanos() + SHARED_LIFE.toNanos()))
                        .map(LedgerKey::key)
                        .toList());
                var check = new OldKeyCheck(
                        data,
                        archive,
                        List.of(),
                        0,
                        () -> !safetyOnly
                                ? KeyArchive.SMALL_SAMPLE
                                : archive.size() > SEARCH_SAMPLE && search.sampleSuffices()
                                        ? SEARCH_SAMPLE
                                        : archive.size(),
                        time,
                        recorder);
                var client = new WriterWithOldKeys(part, data, check);
                clients.add(client);
                checked.put(part, client);
            });
        }
        archives.forEach((name, archive) -> archive.unwatched(
                clients.stream().noneMatch(client -> client.data().client().equals(name))));
        origin = experiment;
        outcome = DataOutcome.INTACT;
        lossAllowedSince = client -> Long.MAX_VALUE;
        disturbed = false;
        userCodeRan = false;
        rollbacks = 0;
        return checked;
    }

    /**
     * Whether old keys are intact before the fault. Missing ones stay in the ledger, so that this experiment reports them. They are
     * forgotten only if their deletion was allowed: in an experiment that promised nothing about them, or by the user's own code.
     */
    private boolean confirm(
            WrittenData data, KeyArchive archive, List<LedgerKey> keys, Timekeeper time, Recorder recorder) {
        var end = time.nanos() + CONFIRMATION.toNanos();
        var sample = keys.stream()
                .filter(key -> !data.expired(key.acknowledged(), end))
                .toList();
        if (sample.isEmpty()) {
            return true;
        }
        var intact = time.eventually(
                CONFIRMATION,
                Duration.ofSeconds(1),
                () -> time.within(CONFIRMATION, () -> data.holds(sample)),
                any -> true);
        if (intact.orElse(false)) {
            return true;
        }
        var found = "keys of " + data.client() + " were " + (intact.isPresent() ? "missing" : "unreadable")
                + " before the fault";
        if (disturbed && !archive.unwatched()) {
            recorder.record(
                    new RunEvent.NotTested(time.nanos(), found + ", after the harness had moved or repaired pods"));
        } else {
            archive.clear();
            recorder.record(new RunEvent.NotTested(time.nanos(), "old data not checked: " + found));
        }
        return false;
    }

    /** A check for {@link LedgerReader} of old keys and of those acknowledged so far, while the clients keep running. */
    public synchronized Workload.Running beforeRollback(Timekeeper time, Recorder recorder) {
        var number = ++rollbacks;
        return new RunningTogether(clients.stream()
                .map(WriterWithOldKeys::data)
                .<Workload.Running>map(data -> new OldKeyCheck(
                        data,
                        archives.get(data.client()),
                        data.soFar(),
                        number,
                        () -> KeyArchive.SMALL_SAMPLE,
                        time,
                        recorder))
                .toList());
    }

    /** Whether one read finds a few of the keys from before that moment intact, while the clients keep running. */
    public boolean holdsSampleFromBefore(long moment, Clock clock) throws Exception {
        for (var sample : samplesFromBefore(moment, clock.nanos()).entrySet()) {
            if (!sample.getValue().isEmpty() && !sample.getKey().holds(sample.getValue())) {
                return false;
            }
        }
        return true;
    }

    private synchronized Map<WrittenData, List<LedgerKey>> samplesFromBefore(long moment, long now) {
        var samples = new LinkedHashMap<WrittenData, List<LedgerKey>>();
        for (var client : clients) {
            var data = client.data();
            var own = data.soFar().stream()
                    .filter(key -> key.acknowledged() < moment)
                    .toList();
            var sample = archives.get(data.client()).inReadingOrder(own).next();
            samples.put(
                    data,
                    sample.stream()
                            .filter(key -> !data.expired(key.acknowledged(), now))
                            .toList());
        }
        return samples;
    }

    /** The checks of old keys that never got their turn, because the read-back of the experiment's own keys did not finish. */
    public synchronized Workload.Running waitingChecks() {
        return new RunningTogether(clients.stream()
                .filter(client -> !client.ownRead() && client.check().mayFindMore())
                .<Workload.Running>map(WriterWithOldKeys::check)
                .toList());
    }

    /**
     * Takes the result of the current experiment.
     *
     * @param allowedSince for each client, the moment from which its acknowledged writes were allowed to get lost
     */
    public synchronized void ended(DataOutcome data, ToLongFunction<String> allowedSince) {
        if (!clients.isEmpty()) {
            outcome = data;
            lossAllowedSince = allowedSince;
        }
    }

    /** A scenario's own code may have deleted data, or given an earlier client's name to another store. */
    public synchronized void userCodeRan() {
        userCodeRan = true;
    }

    /** The harness has moved or repaired pods. The next experiment then says whether a loss is older than its fault. */
    public synchronized void disturbed() {
        disturbed = true;
    }

    /** Not done when the clients close: a close that hangs could end after {@link #clear}, and add keys that were deleted. */
    private void archivePrevious() {
        // Clients share stores, so the loss of one puts the unread keys of all in doubt.
        var damaged = outcome == DataOutcome.DAMAGED
                || clients.stream().anyMatch(client -> client.check().foundLossBefore(allowedSince(client)));
        for (var client : clients) {
            var archive = archives.get(client.data().client());
            var check = client.check();
            // The next experiment must not be blamed for a loss that this one was charged with or allowed.
            var doubtfulSince = damaged ? Long.MIN_VALUE : allowedSince(client);
            archive.forgetSince(doubtfulSince, check.confirmed());
            archive.checkedAfter(origin, damaged || (client.ownRead() && check.readAll()));
            archive.add(
                    origin,
                    client.data().expected().stream()
                            .map(client.data()::handOver)
                            .filter(key -> client.ownRead() || key.acknowledged() < doubtfulSince)
                            .toList());
            client.data().forget();
        }
        if (!clients.isEmpty() && outcome == DataOutcome.REPLICAS_DIFFER) {
            archives.values().forEach(KeyArchive::clear);
        }
        clients.clear();
    }

    private long allowedSince(WriterWithOldKeys client) {
        return lossAllowedSince.applyAsLong(client.data().client());
    }

    /** How many keys it holds. To be called between experiments. */
    public synchronized int size() {
        archivePrevious();
        return archives.values().stream().mapToInt(KeyArchive::size).sum();
    }

    /** Forgets all keys. To be called before the harness deletes the stack's data. */
    public synchronized void clear() {
        if (size() > 0) {
            owner.keysDiscarded();
        }
        release();
    }

    /** Frees the disk space of the stored keys. */
    public synchronized void release() {
        archives.values().forEach(KeyArchive::clear);
        archives.clear();
        clients.clear();
    }
}
