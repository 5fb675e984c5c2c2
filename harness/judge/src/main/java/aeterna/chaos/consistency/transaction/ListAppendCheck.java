package aeterna.chaos.consistency.transaction;

import aeterna.chaos.consistency.transaction.TransactionEdge.EdgeType;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.TransactionProof;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The result of checking a list-append history against an isolation level.
 *
 * @param tooLarge whether the history exceeds a limit, so that it was not searched for cycles
 */
public record ListAppendCheck(Optional<TransactionAnomaly> anomaly, boolean tooLarge) {
    /** The most transactions, without aborted ones, that are searched for cycles. */
    public static final int MAX_TRANSACTIONS = 200_000;

    /** The most dependencies that are searched for cycles. */
    public static final int MAX_DEPENDENCIES = 1_000_000;

    /**
     * Finds the first anomaly that the level forbids.
     *
     * @param complete whether every transaction that was sent is on record
     */
    public static ListAppendCheck of(List<Transaction> history, IsolationLevel level, boolean complete) {
        var index = new AppendIndex(history);
        var direct = ReadAnomalies.find(index, complete);
        if (direct.isPresent()) {
            return new ListAppendCheck(direct, false);
        }
        var keys = index.keys().stream()
                .flatMap(key -> key.longest().map(longest -> new EdgeInference(index, key, longest)).stream())
                .toList();
        var edges = new ArrayList<TransactionEdge>();
        keys.stream()
                .takeWhile(key -> edges.size() <= MAX_DEPENDENCIES)
                .forEach(key -> key.addTo(edges, MAX_DEPENDENCIES));
        if (edges.size() > MAX_DEPENDENCIES
                || history.stream().filter(each -> !each.aborted()).count() > MAX_TRANSACTIONS) {
            return new ListAppendCheck(Optional.empty(), true);
        }
        return new ListAppendCheck(forbiddenCycle(index, keys, CycleSearch.onCycles(edges), level), false);
    }

    private static Optional<TransactionAnomaly> forbiddenCycle(
            AppendIndex index, List<EdgeInference> keys, List<TransactionEdge> edges, IsolationLevel level) {
        var found = CycleSearch.any(edges, EdgeType.WW)
                .map(cycle -> proven(AnomalyType.G0, cycle, index))
                .or(() -> CycleSearch.any(edges, EdgeType.WW, EdgeType.WR)
                        .map(cycle -> proven(AnomalyType.G1C, cycle, index)));
        if (level != IsolationLevel.READ_COMMITTED) {
            found = found.or(() ->
                            CycleSearch.nonadjacent(edges).map(cycle -> proven(nonadjacentType(cycle), cycle, index)))
                    .or(() -> keys.stream()
                            .flatMap(key -> key.lostUpdate(index).stream())
                            .findFirst());
        }
        return level == IsolationLevel.SERIALIZABLE
                ? found.or(() ->
                        CycleSearch.any(edges, EdgeType.values()).map(cycle -> proven(AnomalyType.G2, cycle, index)))
                : found;
    }

    private static AnomalyType nonadjacentType(List<TransactionEdge> cycle) {
        return cycle.stream().filter(TransactionEdge::antiDependency).count() == 1
                ? AnomalyType.G_SINGLE
                : AnomalyType.G_NONADJACENT;
    }

    /** The cycle's transactions, then those whose reads show the order of two appends . */
    private static TransactionAnomaly proven(AnomalyType type, List<TransactionEdge> cycle, AppendIndex index) {
        var members = new LinkedHashMap<Integer, Integer>();
        var keys = new HashSet<Integer>();
        cycle.forEach(edge -> members.putIfAbsent(edge.from(), members.size()));
        for (var edge : cycle) {
            keys.add(edge.key());
            members.putIfAbsent(edge.reader(), members.size());
        }

        var shown = members.keySet().stream()
                .map(member -> index.get(member).only(keys))
                .toList();
        return new TransactionAnomaly(
                type,
                new TransactionProof(
                        shown, cycle.stream().map(edge -> edge.step(members)).toList()));
    }
}
