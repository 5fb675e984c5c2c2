package aeterna.chaos.workload;

import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Carries acknowledged writes from one experiment to the next, so that each also checks old data. Thread-safe. */
public final class SearchLedger {
    /** The search that the experiments belong to. Without one, each experiment reads all old keys. */
    public interface LedgerOwner {
        /** Whether the check that starts now may read only a sample, because a later one will read all keys. Called on any thread. */
        default boolean sampleSuffices() {
            return false;
        }

        /** The stack's data is about to be deleted, so nothing will check its keys again. */
        default void keysDiscarded() {}
    }

    private final Map<String, KeyArchive> archives = new HashMap<>();
    private final List<OldKeyCheck> checks = new ArrayList<>();
    private String origin = "";
    private LedgerOwner owner = new LedgerOwner() {};

    /** Applies to the experiments that start from now on. */
    public synchronized void ownedBy(LedgerOwner search) {
        owner = search;
    }

    /** The same clients, which read old keys after their own. Only one experiment may run at a time. */
    public Workload checking(String experiment, Workload clients) {
        return (time, recorder) -> {
            var running = clients.start(time, recorder);
            var checked = begin(experiment, running.parts(), time, recorder);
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
            String experiment, List<Workload.Running> parts, Clock clock, Recorder recorder) {
        archivePrevious();
        origin = experiment;
        var checked = new HashMap<Workload.Running, Workload.Running>();
        for (var part : parts) {
            part.written().ifPresent(data -> {
                var check = new OldKeyCheck(part, archive(data), owner::sampleSuffices, clock, recorder);
                checks.add(check);
                checked.put(part, check);
            });
        }
        return checked;
    }

    /** Not done when the clients close: a close that hangs could end after {@link #clear}, and add keys that were deleted. */
    private void archivePrevious() {
        if (checks.stream().anyMatch(OldKeyCheck::foundLoss)) {
            // The next experiment must not be blamed for the same loss.
            release();
        }
        for (var check : checks) {
            archive(check.data()).add(origin, check.data().expected());
            check.data().forget();
        }
        checks.clear();
    }

    private KeyArchive archive(WrittenData data) {
        return archives.computeIfAbsent(data.client(), client -> new KeyArchive(client.hashCode()));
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
        archives.values().forEach(KeyArchive::close);
        archives.clear();
    }
}
