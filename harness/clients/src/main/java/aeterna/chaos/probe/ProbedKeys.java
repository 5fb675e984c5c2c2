package aeterna.chaos.probe;

import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.workload.LedgerKey;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.WrittenData;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * What one probe writes through one endpoint, for the run's ledger. The harness keeps the keys, because a probe can be replaced, and asks
 * the probe to look them up. Thread-safe.
 */
final class ProbedKeys implements Workload.Running, WrittenData {
    /** The keys are in the path of a request. */
    private static final int KEYS_PER_REQUEST = 100;

    private final ProbePod pod;
    private final PlannedClient planned;
    private final ProbeStream stream;
    private final SortedMap<String, Long> acknowledged = new TreeMap<>();
    private final Set<String> found = new HashSet<>();
    private final Set<String> writers = new HashSet<>();
    private boolean read;

    /** @param stream fetches the probe's own read-back */
    ProbedKeys(ProbePod pod, PlannedClient planned, ProbeStream stream) {
        this.pod = pod;
        this.planned = planned;
        this.stream = stream;
    }

    /** Takes each of the probe's entries, on the harness's clock. */
    synchronized void note(Entry entry) {
        if (entry instanceof Entry.ClientBegan began && began.client().writesFrom(origin())) {
            writers.add(began.client().name());
        } else if (entry instanceof Op op && op.acknowledged() && writers.contains(op.client())) {
            acknowledged.put(op.key(), op.ended());
        } else if (entry instanceof LedgerEvent.AnsweredLate late
                && late.outcome() == Op.Outcome.OK
                && writers.contains(late.client())) {
            acknowledged.put(late.key(), late.at());
        } else if (entry instanceof Entry.ReadBack back && back.authoritative() && writers.contains(back.client())) {
            read = true;
            back.copies().keySet().stream()
                    .filter(key -> back.copies().get(key) > 0)
                    .forEach(found::add);
        }
    }

    private ClientOrigin origin() {
        return new ClientOrigin(planned.endpoint().name(), pod.place());
    }

    @Override
    public String client() {
        return origin().toString();
    }

    @Override
    public boolean overwritten() {
        return false;
    }

    @Override
    public boolean expired(long written, long moment) {
        var work = planned.work();
        return work.expiry()
                .filter(life -> moment - written >= life.minus(work.deadline()).toNanos())
                .isPresent();
    }

    @Override
    public synchronized List<LedgerKey> expected() {
        return acknowledged.entrySet().stream()
                .filter(write -> !read || found.contains(write.getKey()))
                .map(write -> new LedgerKey(write.getKey(), Set.of(PRESENT), write.getValue(), ""))
                .toList();
    }

    @Override
    public void read(List<String> keys, BiConsumer<String, Long> answers) throws IOException {
        var asked = keys.subList(0, Math.min(keys.size(), KEYS_PER_REQUEST));
        var answer = pod.ask("find", planned.endpoint().name(), String.join(",", asked));
        if (!answer.reply().error().isEmpty()) {
            throw new IOException("in " + pod + ": " + answer.reply().error());
        }
        for (var entry : answer.entries()) {
            if (entry instanceof Entry.ReadBack back) {
                back.copies().forEach((key, copies) -> answers.accept(key, copies > 0 ? PRESENT : KeyOp.ABSENT));
            }
        }
    }

    @Override
    public Optional<WrittenData> written() {
        return Optional.of(this);
    }

    @Override
    public void shareOldKeys(List<String> keys) {
        if (!keys.isEmpty()) {
            stream.shareOldKeys(planned.endpoint().name(), keys);
        }
    }

    @Override
    public List<Entry.ReadBack> readBack() {
        return List.of();
    }

    @Override
    public boolean mayFindMore() {
        return stream.mayFindMore();
    }

    @Override
    public void stop() {}

    @Override
    public boolean idle() {
        return true;
    }

    @Override
    public void close() {}
}
