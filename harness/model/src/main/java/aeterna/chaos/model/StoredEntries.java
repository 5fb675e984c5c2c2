package aeterna.chaos.model;

import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The entries of a history that stays on disk. Only its outline is in memory: the few entries that verdicts and series need. The others
 * are read on demand, so the memory for a run hardly grows with its number of histories. Immutable and thread-safe.
 */
public final class StoredEntries extends AbstractList<Entry> {
    private static final Set<Class<?>> OUTLINED = Set.of(
            Entry.Began.class,
            Entry.PhaseBegan.class,
            Entry.ClientBegan.class,
            Entry.Injecting.class,
            Entry.Healed.class,
            Entry.PodSeen.class,
            Entry.Voided.class,
            Entry.Judged.class,
            Finding.class,
            Explanation.class,
            Diagnostic.InNamespace.class,
            StepEvent.StepBegan.class,
            StepEvent.StepMissed.class,
            RunEvent.Prepared.class,
            RunEvent.RecoveryOverdue.class,
            RunEvent.CheckEvaluated.class,
            RunEvent.NotTested.class,
            RunEvent.CpuShortage.class,
            RunEvent.OutageSaturated.class,
            RunEvent.LeaderHit.class,
            RunEvent.ReplicasSeen.class,
            ReleaseEvent.UpgradeBegan.class,
            ReleaseEvent.UpgradeMeasured.class,
            ReleaseEvent.RollbackBegan.class,
            ReleaseEvent.Recalled.class,
            MigrationEvent.DataSeeded.class,
            MigrationEvent.TableLocked.class,
            MigrationEvent.RowsLost.class,
            MigrationEvent.SampleChanged.class,
            MigrationEvent.SeedNotCompared.class,
            LedgerEvent.ClientNoticed.class,
            LedgerEvent.WritesFound.class,
            RunEvent.ServiceMeasured.class);

    private final List<Entry> outline;
    private final int size;
    private final long lastTimestamp;
    private final Supplier<List<Entry>> source;
    private final HistoryCache cache;

    /** Keeps the entries of one history in memory: the one that was used last. */
    public static final class HistoryCache {
        private Object owner;
        private List<Entry> entries = List.of();

        private synchronized List<Entry> of(Object wanted, Supplier<List<Entry>> source) {
            if (!wanted.equals(owner)) {
                // Frees the previous history before the next one is read.
                owner = null;
                entries = List.of();
                entries = source.get();
                owner = wanted;
            }
            return entries;
        }
    }

    private StoredEntries(History whole, Supplier<List<Entry>> source, HistoryCache cache) {
        outline = whole.entries().stream()
                .filter(entry -> OUTLINED.contains(entry.getClass()))
                .toList();
        size = whole.entries().size();
        lastTimestamp = whole.lastTimestamp();
        this.source = source;
        this.cache = cache;
        cache.of(source, whole::entries);
    }

    /** An equal history that reloads its entries from the source after they are evicted from the cache. */
    public static History history(History whole, Supplier<List<Entry>> source, HistoryCache cache) {
        return new History(new StoredEntries(whole, source, cache));
    }

    /** A list that has at least all entries of that kind. */
    List<Entry> having(Class<? extends Entry> kind) {
        return OUTLINED.contains(kind) ? outline : all();
    }

    long lastTimestamp() {
        return lastTimestamp;
    }

    private List<Entry> all() {
        return cache.of(source, source);
    }

    @Override
    public Entry get(int index) {
        return (index == 0 ? outline : all()).get(index);
    }

    @Override
    public int size() {
        return size;
    }

    /** Finding a history in a list must not read the others. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof List<?> list
                        && list.size() == size
                        && get(0).equals(list.get(0))
                        && all().equals(list));
    }

    @Override
    public int hashCode() {
        return all().hashCode();
    }
}
