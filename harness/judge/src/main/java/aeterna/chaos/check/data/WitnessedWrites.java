package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import java.util.List;

/** Selects the writes that certainly met the fault. */
final class WitnessedWrites {
    private WitnessedWrites() {}

    /** The writes that began and ended between the first and the last time that the witness saw the fault in place. */
    static List<Op> of(History history) {
        var removal = history.removalBegan().orElse(Long.MAX_VALUE);
        var inPlace = history.all(Entry.Sighted.class)
                .filter(look -> look.sighting().seen() == Observation.Extent.LANDED && look.at() <= removal)
                .toList();
        if (inPlace.isEmpty()) {
            return List.of();
        }
        var from = inPlace.get(0).at();
        var until = inPlace.getLast().began();
        return Ledger.writes(history)
                .filter(op -> op.outcome() != Op.Outcome.SHED && op.sent() > from && op.ended() < until)
                .toList();
    }
}
