package aeterna.chaos.check.data;

import aeterna.chaos.consistency.Anomaly;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges staleness: for how long a newer value had been acknowledged or read when a read of an older one was sent. */
public record StaleReadsAtMost(String client, Duration most) implements KeyPromise {
    public StaleReadsAtMost {
        if (most.isNegative()) {
            throw new IllegalArgumentException("the limit for stale reads must not be negative; zero allows none");
        }
    }

    @Override
    public String family() {
        return "staleReads";
    }

    @Override
    public Optional<Duration> limit() {
        return Optional.of(most);
    }

    @Override
    public Finding judge(History history) {
        var reads = new SequenceReads(this, history, client);
        var stale = reads.orderly().flatMap(key -> key.stale().stream()).toList();
        var worst = stale.stream().max(Comparator.comparing(Anomaly::age));
        var measured = worst.map(Anomaly::age).orElse(Duration.ZERO);
        if (measured.compareTo(most) > 0) {
            var over = stale.stream()
                    .filter(read -> read.age().compareTo(most) > 0)
                    .count();
            return broken(reads, worst.orElseThrow(), measured, "reads over the limit: " + over + "; the worst: ");
        }
        var finalReads =
                reads.orderly().flatMap(key -> key.finalRead().stream()).collect(Collectors.toSet());
        var behind =
                stale.stream().filter(read -> finalReads.contains(read.read())).toList();
        var forever = behind.stream()
                .filter(read -> overtaken(reads, read, finalReads) || olderThanEveryInstance(reads, read.read()))
                .findFirst();
        if (forever.isPresent()) {
            return broken(reads, forever.get(), measured, "a key stays stale, because its newer value is lost: ");
        }
        if (!behind.isEmpty()) {
            // It may be a loss, so a repeat must not replace this attempt.
            return Finding.of(this, Verdict.VOID, measured, SequenceReads.describe(behind.get(0)))
                    .excusedBy("the final read was stale, but not yet for longer than the limit: ");
        }
        var missedKeys = stale.stream()
                .map(Anomaly::read)
                .filter(read -> read.value() == KeyOp.ABSENT)
                .collect(Collectors.toSet());
        return reads.unproven()
                .or(() -> reads.clients().stream()
                        .flatMap(each -> byInstance(each).stream())
                        .flatMap(instance -> unmeasured(reads, instance, missedKeys).stream())
                        .findFirst())
                .or(() -> reads.coverage().unreadKey(reads.clients()))
                .map(unproven -> worst.isEmpty()
                        ? unproven
                        : Finding.of(this, Verdict.VOID, measured, unproven.because())
                                .withReason(unproven.reason()))
                .orElseGet(
                        () -> Finding.of(this, Verdict.HELD, measured, stale.size() + " stale of " + reads.extent()));
    }

    /** A store that has a later write, and still lacks this one, has lost it. Otherwise it may only lag. */
    private static boolean overtaken(SequenceReads reads, Anomaly stale, Set<KeyOp> finalReads) {
        return finalReads.stream()
                .filter(read -> read.client().equals(stale.read().client()))
                .flatMap(read -> reads.writeOf(read).stream())
                .anyMatch(write -> write.sent() >= stale.newer().ended());
    }

    /** Lag does not explain a value that every remaining instance had already replaced. */
    private static boolean olderThanEveryInstance(SequenceReads reads, KeyOp last) {
        var instances = reads.clients().stream()
                .filter(each -> each.client().equals(last.client()))
                .flatMap(each -> byInstance(each).stream())
                .filter(instance -> !reads.coverage().deleted(instance.get(0).instance()))
                .toList();
        return !instances.isEmpty()
                && instances.stream()
                        .allMatch(instance -> instance.stream()
                                .anyMatch(read -> read.key().equals(last.key()) && read.value() > last.value()));
    }

    private Finding broken(SequenceReads reads, Anomaly anomaly, Duration measured, String summary) {
        return Finding.of(this, Verdict.BROKEN, measured, summary + SequenceReads.describe(anomaly))
                .withReason(Reason.STALE_READ)
                .withProof(reads.proof(anomaly));
    }

    private static List<List<KeyOp>> byInstance(KeyOps client) {
        return client.byInstance(op -> op.ok() && op.function() == KeyFunction.READ);
    }

    /** A VOID finding if an instance may be further behind than its reads can show. */
    private Optional<Finding> unmeasured(SequenceReads reads, List<KeyOp> instance, Set<KeyOp> missedKeys) {
        var coverage = reads.coverage();
        var name = KeyCoverage.name(instance.get(0));
        var follows = instance.stream()
                .anyMatch(read -> read.sent() > coverage.over()
                        && reads.writeOf(read)
                                .filter(write -> write.sent() > coverage.landed())
                                .isPresent());
        if (!follows && !coverage.deleted(instance.get(0).instance())) {
            return Optional.of(coverage.unproven(
                    name + " returned no value that was written after the injection, so its staleness is unknown"));
        }
        // A read cannot be staler than its key is old. A reader that only follows new keys would never see a miss.
        KeyOp since = null;
        for (var read : instance) {
            if (read.value() != KeyOp.ABSENT || !missedKeys.contains(read)) {
                since = null;
            } else if (since == null) {
                since = read;
            } else if (read.sent() - since.sent() > most.toNanos()) {
                return Optional.of(coverage.unproven(name + " had none of the keys that were read for more than "
                        + Words.of(most) + ", but each key was younger than that; read earlier keys too"));
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return naming(most.isZero() ? "no stale read" : "reads stale for at most " + Words.of(most));
    }
}
