package aeterna.chaos.check.cluster;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds two leaders of a store without timelines, such as Redis: its instances take turns in acknowledging writes. */
public final class AlternatingWriters {
    /** A hand-over moves the clients within this time. Turns that are further apart are separate failovers. */
    private static final Duration TURN = Duration.ofSeconds(2);

    private AlternatingWriters() {}

    /** Which instances took turns and for how long; empty if none did. */
    static Optional<String> find(History history) {
        var endpoints = history.endpoints();
        var byEndpoint = Ledger.writes(history)
                .filter(op -> op.acknowledged()
                        && op.timeline() == Op.SOLE_LEADER
                        && !op.instance().isEmpty())
                .sorted(Comparator.comparingLong(Op::sent))
                .collect(Collectors.groupingBy(op -> endpoints.apply(op.client()), TreeMap::new, Collectors.toList()));
        return byEndpoint.entrySet().stream()
                .flatMap(writes -> turns(writes.getKey(), writes.getValue()).stream())
                .findFirst();
    }

    private static Optional<String> turns(String endpoint, List<Op> writes) {
        Op first = null;
        Op latest = null;
        for (var i = 1; i < writes.size(); i++) {
            var write = writes.get(i);
            var before = writes.get(i - 1).instance();
            if (!write.instance().equals(before)) {
                first = latest == null || write.sent() - latest.sent() > TURN.toNanos() ? write : first;
                latest = write;
                if (write.sent() - first.sent() > TURN.toNanos()) {
                    return Optional.of(before + " and " + write.instance() + " both acknowledged writes through "
                            + endpoint + " for more than " + Words.of(TURN));
                }
            }
        }
        return Optional.empty();
    }
}
