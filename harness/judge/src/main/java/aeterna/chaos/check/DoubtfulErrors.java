package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;

/**
 * Errors that follow a disruption closely and exceed the budget. They are too few to count, but they may belong to the disruption, which
 * can hide the errors that would have proven it.
 *
 * @param disruptedUntil when the last bad request of that disruption was due
 * @param bad at least two, in order
 */
record DoubtfulErrors(Client client, long disruptedUntil, List<Op> bad) {
    long last() {
        return bad.getLast().scheduled();
    }

    /** Why a promise that depends on them is VOID. */
    String statement() {
        return ClientSymptom.of(client, bad) + " in " + bad.size() + " further requests of " + client.label()
                + ", from " + afterDisruption(bad.getFirst()) + " to " + afterDisruption(bad.getLast())
                + " after its outage. These " + ServedTime.TOO_FEW_ERRORS;
    }

    private String afterDisruption(Op op) {
        return Words.of(Duration.ofNanos(op.scheduled() - disruptedUntil));
    }
}
