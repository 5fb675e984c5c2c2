package aeterna.chaos.consistency.transaction;

import aeterna.chaos.consistency.transaction.AppendIndex.ListAppend;
import aeterna.chaos.consistency.transaction.AppendIndex.ListKey;
import aeterna.chaos.consistency.transaction.AppendIndex.ListRead;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.TransactionProof.ProofStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the anomalies that the reads of one key show without a dependency graph. Every isolation level forbids them. */
final class ReadAnomalies {
    private final AppendIndex index;
    private final boolean complete;
    private TransactionAnomaly first;

    private ReadAnomalies(AppendIndex index, boolean complete) {
        this.index = index;
        this.complete = complete;
    }

    /** @param complete whether every transaction that was sent is on record */
    static Optional<TransactionAnomaly> find(AppendIndex index, boolean complete) {
        var anomalies = new ReadAnomalies(index, complete);
        index.keys()
                .forEach(key -> key.longest()
                        .ifPresent(longest -> key.reads().forEach(read -> {
                            anomalies.checkValues(key, read);
                            anomalies.checkOwnAppends(key, read);
                            anomalies.checkVersion(key, read, longest);
                            anomalies.checkLoss(key, read);
                        })));
        return Optional.ofNullable(anomalies.first);
    }

    private void checkValues(ListKey key, ListRead read) {
        var seen = new HashSet<Long>();
        for (var value : read.values()) {
            var append = key.appends().get(value);
            if (append == null) {
                if (complete || value == MicroOp.GARBLED) {
                    report(
                            AnomalyType.UNWRITTEN_VALUE,
                            read,
                            "T1 read " + named(value, key) + ", which no transaction appended");
                }
            } else if (index.get(append.transaction()).aborted()) {
                report(AnomalyType.G1A, append, read, "T2 read " + named(value, key) + ", although T1 aborted");
            } else if (!seen.add(value)) {
                report(
                        AnomalyType.DUPLICATE_APPEND,
                        read,
                        "T1 read " + named(value, key) + " twice, and it was appended once");
            } else if (!seen.containsAll(
                            append.siblings().subList(0, append.siblings().indexOf(value)))
                    && append.transaction() != read.transaction()) {
                report(
                        AnomalyType.INTERNAL,
                        append,
                        read,
                        "T2 read " + named(value, key) + " without T1's earlier appends before it");
            }
        }
    }

    private void checkOwnAppends(ListKey key, ListRead read) {
        var values = read.values();
        var others = values.size() - read.own().size();
        if (others < 0 || !values.subList(others, values.size()).equals(read.own())) {
            report(AnomalyType.INTERNAL, read, "T1's read of k" + key.key() + " does not end with its own appends");
            return;
        }
        for (var value : values.subList(0, others)) {
            var append = key.appends().get(value);
            if (append != null && append.transaction() == read.transaction()) {
                report(AnomalyType.INTERNAL, read, "T1 read " + named(value, key) + " before it appended that value");
            }
        }
    }

    private void checkVersion(ListKey key, ListRead read, ListRead longest) {
        var values = read.values();
        var last = values.isEmpty() ? null : key.appends().get(values.getLast());
        if (last != null && last.transaction() != read.transaction() && !last.last()) {
            report(AnomalyType.G1B, last, read, "T2 read " + named(last.value(), key) + " without T1's next append");
        }
        if (longest.values().subList(0, values.size()).equals(values)) {
            return;
        }
        var because = "neither read of k" + key.key() + " is a prefix of the other";
        if (longest.transaction() == read.transaction()) {
            report(AnomalyType.INCOMPATIBLE_ORDER, read, because);
        } else {
            report(AnomalyType.INCOMPATIBLE_ORDER, longest.transaction(), "fork", read, because);
        }
    }

    private void checkLoss(ListKey key, ListRead read) {
        if (index.get(read.transaction()).finalRead() && precedes(AnomalyType.LOST_APPEND)) {
            var kept = new HashSet<>(read.values());
            key.appends().values().stream()
                    .filter(append -> index.mustSurvive(append.transaction()) && !kept.contains(append.value()))
                    .findFirst()
                    .ifPresent(append -> first = loss(key, append, read));
        }
    }

    private TransactionAnomaly loss(ListKey key, ListAppend append, ListRead read) {
        var members = new ArrayList<>(List.of(append.transaction(), read.transaction()));
        var keys = new HashSet<>(Set.of(key.key()));
        var steps = new ArrayList<ProofStep>();
        index.sighting(append.transaction()).ifPresent(sighting -> {
            members.add(sighting.transaction());
            keys.add(sighting.key());
            steps.add(new ProofStep(0, 2, "wr", "T3 read T1's append to k" + sighting.key()));
        });
        steps.add(new ProofStep(
                0, 1, "lost", "T1 committed " + named(append.value(), key) + ", and the final read T2 lacks it"));
        var shown = members.stream().map(member -> index.get(member).only(keys)).toList();
        return new TransactionAnomaly(AnomalyType.LOST_APPEND, new TransactionProof(shown, steps));
    }

    private static String named(long value, ListKey key) {
        return MicroOp.text(value) + " in k" + key.key();
    }

    private boolean precedes(AnomalyType type) {
        return first == null || type.compareTo(first.type()) < 0;
    }

    private void report(AnomalyType type, ListRead read, String because) {
        if (precedes(type)) {
            first = TransactionAnomaly.of(type, read.key(), index.get(read.transaction()), because);
        }
    }

    private void report(AnomalyType type, ListAppend seen, ListRead read, String because) {
        report(type, seen.transaction(), "wr", read, because);
    }

    private void report(AnomalyType type, int other, String label, ListRead read, String because) {
        if (precedes(type)) {
            first = TransactionAnomaly.of(
                    type, read.key(), index.get(other), label, index.get(read.transaction()), because);
        }
    }
}
