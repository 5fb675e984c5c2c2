package aeterna.chaos.consistency.transaction;

import aeterna.chaos.consistency.transaction.AppendIndex.ListAppend;
import aeterna.chaos.consistency.transaction.AppendIndex.ListKey;
import aeterna.chaos.consistency.transaction.AppendIndex.ListRead;
import aeterna.chaos.consistency.transaction.TransactionEdge.EdgeType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Infers the dependencies on one key of a history without {@link ReadAnomalies}. The longest read gives the order of the appends.
 * Committed appends that it lacks follow it, in an unknown order.
 */
final class EdgeInference {
    private final ListKey key;
    private final ListRead longest;
    private final List<ListAppend> unread;

    EdgeInference(AppendIndex index, ListKey key, ListRead longest) {
        this.key = key;
        this.longest = longest;
        var read = new HashSet<>(longest.values());
        unread = key.appends().values().stream()
                .filter(append -> index.committed(append.transaction()) && !read.contains(append.value()))
                .toList();
    }

    /** Stops soon after the list has more edges than the limit. */
    void addTo(List<TransactionEdge> edges, int limit) {
        for (var position = 0; position < longest.values().size(); position++) {
            for (var earlier : at(position)) {
                at(position + 1)
                        .forEach(later ->
                                add(edges, earlier.transaction(), later.transaction(), EdgeType.WW, earlier, longest));
            }
        }
        for (var read : key.reads()) {
            // The ww edges already place a read that follows the transaction's own append.
            if (read.own().isEmpty() && edges.size() <= limit) {
                var length = read.values().size();
                at(length - 1)
                        .forEach(seen -> add(edges, seen.transaction(), read.transaction(), EdgeType.WR, seen, read));
                at(length)
                        .forEach(missed ->
                                add(edges, read.transaction(), missed.transaction(), EdgeType.RW, missed, read));
            }
        }
    }

    /** Two transactions that read the whole list and then appended. Either order of their unread appends gives a G-single cycle. */
    Optional<TransactionAnomaly> lostUpdate(AppendIndex index) {
        var writers = unread.stream().map(ListAppend::transaction).collect(Collectors.toSet());
        var both = key.reads().stream()
                .filter(read -> read.own().isEmpty()
                        && read.values().size() == longest.values().size())
                .map(ListRead::transaction)
                .filter(writers::contains)
                .distinct()
                .limit(2)
                .map(index::get)
                .toList();
        return both.size() < 2
                ? Optional.empty()
                : Optional.of(TransactionAnomaly.of(
                        AnomalyType.G_SINGLE,
                        key.key(),
                        both.get(0),
                        "rw",
                        both.get(1),
                        "T1 and T2 read the same version of k" + key.key() + ", and both appended to it"));
    }

    /** The appends that may be at that position. There is none if a history that was cut short lacks the writer. */
    private List<ListAppend> at(int position) {
        if (position == longest.values().size()) {
            return unread;
        }
        var append = position < 0 ? null : key.appends().get(longest.values().get(position));
        return append == null ? List.of() : List.of(append);
    }

    private void add(List<TransactionEdge> edges, int from, int to, EdgeType type, ListAppend append, ListRead read) {
        if (from != to) {
            edges.add(new TransactionEdge(from, to, type, key.key(), append.value(), read.transaction()));
        }
    }
}
