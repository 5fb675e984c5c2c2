package aeterna.chaos.check;

import aeterna.chaos.model.AbsentReads;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says what the reads of acknowledged keys could not show. */
final class UncheckedReads {
    private UncheckedReads() {}

    /** The notes for a HELD verdict; usually none. */
    static List<String> notes(History history) {
        var writers = Ledger.writes(history).collect(Collectors.toMap(Op::key, Op::client, (first, again) -> first));
        var endpoints = history.endpoints();
        var unchecked = history.all(Op.class)
                .filter(op -> op.kind() == Op.Kind.READ && op.ok() && op.readResult() == Op.ReadResult.UNCHECKED)
                .filter(op -> writers.containsKey(op.key()))
                .map(op -> endpoints.apply(writers.get(op.key())))
                .collect(Collectors.toCollection(TreeSet::new));
        // The consumer of a queue checks its messages.
        history.all(LedgerEvent.ConsumerBegan.class)
                .forEach(consumer -> unchecked.remove(endpoints.apply(consumer.endpoint())));
        var notes = new ArrayList<String>();
        if (!unchecked.isEmpty()) {
            notes.add("answers not checked: a missing or wrong record counts as served for "
                    + String.join(", ", unchecked));
        }
        var allowance = AbsentReads.of(history).allowance();
        if (allowance.compareTo(history.began().judging().lag()) > 0) {
            notes.add("\"not found\" counts as lag for " + Words.of(allowance) + ", because the baseline lagged");
        }
        return notes;
    }
}
