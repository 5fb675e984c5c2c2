package aeterna.chaos.check;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import java.util.Optional;

/** Notes that a client recovered only because its deadline ended a silent connection. Many libraries have no timeout by default. */
final class TimedOutConnections {
    private TimedOutConnections() {}

    /** A pod that dies has its connections reset. A node that fails sends nothing. */
    static Optional<String> note(History history) {
        var nodesHit = history.injection()
                .filter(act -> !act.planned().hit().nodes().isEmpty())
                .isPresent();
        var abandoned = Outages.each(history).stream()
                .filter(requests -> requests.client().connection() == Op.Connection.REUSED)
                .anyMatch(requests -> requests.observed().stream()
                        .anyMatch(op -> requests.failed(op)
                                && op.ended() - op.scheduled()
                                        >= requests.client().deadline().toNanos()));
        return nodesHit && abandoned
                ? Optional.of(
                        "the clients' deadline ended reused connections that did not respond; a caller without a timeout may wait longer")
                : Optional.empty();
    }
}
