package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether the operations on keys covered the fault. If they did not, the absence of a consistency violation proves nothing. */
final class KeyCoverage {
    private final Promise promise;
    private final long injected;
    private final long landed;
    private final long inPlace;
    private final long removal;
    private final long over;
    private final long stopped;
    private final Duration longestGap;
    private final List<Entry.PodSeen> pods;

    KeyCoverage(Promise promise, History history) {
        this.promise = promise;
        injected = history.injectedAt().orElse(Long.MAX_VALUE);
        landed = history.first(Entry.InjectionDone.class).map(Entry::at).orElse(injected);
        // A schedule is complete only after its last step, when no fault is in place any more.
        inPlace = history.scheduled() ? injected : landed;
        removal = history.removalBegan().orElse(Long.MAX_VALUE);
        over = history.healedAt().orElse(landed);
        stopped = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        longestGap = history.began().judging().window();
        pods = history.all(Entry.PodSeen.class).toList();
    }

    /** When the injection was complete. */
    long landed() {
        return landed;
    }

    /** When the fault was removed, or when a one-shot fault was complete. */
    long over() {
        return over;
    }

    Finding unproven(String because) {
        return Finding.of(promise, Verdict.VOID, because);
    }

    /** A VOID finding unless there are clients, and each of them covered the fault. */
    Optional<Finding> gap(List<KeyOps> clients) {
        if (injected == Long.MAX_VALUE || stopped == Long.MAX_VALUE) {
            return Optional.of(unproven("no fault was injected, or the run is incomplete"));
        }
        if (clients.isEmpty()) {
            return Optional.of(unproven("no client recorded operations for this check"));
        }
        return clients.stream().flatMap(client -> gap(client).stream()).findFirst();
    }

    private Optional<Finding> gap(KeyOps client) {
        var acknowledged =
                client.ops().stream().filter(op -> op.ok() && !op.reads()).toList();
        if (acknowledged.stream().noneMatch(write -> write.ended() < injected)) {
            return Optional.of(unproven("no write of " + client.client() + " was acknowledged before the fault"));
        }
        if (acknowledged.stream().noneMatch(write -> write.sent() > landed)) {
            return Optional.of(unproven("no write of " + client.client() + " was acknowledged after the injection"));
        }
        var instances = instances(client);
        if (instances.stream().flatMap(List::stream).noneMatch(this::readsAfterFault)) {
            return Optional.of(unproven("no read of " + client.client() + " succeeded after the fault"));
        }
        return instances.stream().flatMap(ops -> instanceGap(ops).stream()).findFirst();
    }

    /** A VOID finding unless each written key has a final read. The processes move on to new keys, and may not notice a lost one. */
    Optional<Finding> unreadKey(List<KeyOps> clients) {
        return clients.stream()
                .flatMap(client -> client.byKey().stream())
                .filter(ops -> ops.stream().anyMatch(op -> op.ok() && !op.reads()))
                .filter(ops ->
                        ops.stream().noneMatch(op -> op.function() == KeyFunction.FINAL_READ && readsAfterFault(op)))
                .findFirst()
                .map(ops -> unread(ops.get(0)));
    }

    Finding unread(KeyOp op) {
        return unproven("the key " + op.key() + " of " + op.client() + " has no successful final read")
                .withReason(Reason.UNREADABLE);
    }

    /** The operations that watch each instance. */
    private static List<List<KeyOp>> instances(KeyOps client) {
        return client.byInstance(op -> client.workload() == KeyWorkload.REGISTER
                ? op.function() != KeyFunction.FINAL_READ
                : op.function() == KeyFunction.READ);
    }

    private boolean readsAfterFault(KeyOp op) {
        return op.reads() && op.ok() && op.value() != KeyOp.GARBLED && op.sent() > over;
    }

    private Optional<Finding> instanceGap(List<KeyOp> ops) {
        var first = ops.get(0);
        var seen = sightings(first.instance());
        // A pod that the experiment created cannot be read earlier, and one that it deleted for good cannot be read
        // later.
        var created = !seen.isEmpty() && seen.get(0).at() > injected;
        var deleted = deleted(first.instance());
        var from = created ? first.sent() : injected;
        var until = deleted ? lastAlive(seen) : stopped;
        var watched = from;
        var gap = 0L;
        for (var op : ops) {
            gap = Math.max(gap, Math.min(op.sent(), until) - watched);
            watched = Math.max(watched, op.ended());
        }
        gap = Math.max(gap, until - watched);
        if (gap > longestGap.toNanos()) {
            return Optional.of(unproven(name(first) + " was not read for " + Words.of(Duration.ofNanos(gap)))
                    .withReason(Reason.WATCH_GAP));
        }
        if (!created && !deleted && ops.stream().noneMatch(op -> op.ended() >= inPlace && op.sent() <= removal)) {
            return Optional.of(unproven(name(first) + " was not read during the fault"));
        }
        return deleted || ops.stream().anyMatch(this::readsAfterFault)
                ? Optional.empty()
                : Optional.of(unproven("no read from " + name(first) + " succeeded after the fault"));
    }

    /** When the pod's final deletion began. */
    private static long lastAlive(List<Entry.PodSeen> seen) {
        var index = seen.size() - 1;
        while (index > 0 && seen.get(index - 1).gone()) {
            index--;
        }
        return seen.get(index).at();
    }

    /** Whether the instance is a pod that was deleted, and not replaced under its name. */
    boolean deleted(String instance) {
        var seen = sightings(instance);
        return !seen.isEmpty() && seen.getLast().gone();
    }

    private List<Entry.PodSeen> sightings(String instance) {
        return pods.stream().filter(pod -> pod.pod().endsWith("/" + instance)).toList();
    }

    /** The instance that an operation was sent to, or its client if a Service chose one. */
    static String name(KeyOp op) {
        return op.instance().isEmpty() ? op.client() : op.instance();
    }

    /** What a HELD finding rests on: the number of reads, and the instances that answered none while the fault was in place. */
    String extent(List<KeyOps> clients) {
        var instances =
                clients.stream().flatMap(client -> instances(client).stream()).toList();
        var reads = instances.stream()
                .flatMap(List::stream)
                .filter(op -> op.reads() && op.ok())
                .count();
        var silent = instances.stream()
                .filter(ops -> ops.stream().noneMatch(op -> op.ok() && op.sent() > inPlace && op.ended() < removal))
                .map(ops -> name(ops.get(0)))
                .collect(Collectors.joining(", "));
        return reads + " reads" + (silent.isEmpty() ? "" : "; no response during the fault from " + silent);
    }
}
