package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether the clients worked throughout the observation: without that, the absence of failures proves nothing. */
final class ClientCoverage {
    private ClientCoverage() {}

    /** A VOID finding if there is no such client, or one stopped before it was told to; empty otherwise. */
    static Optional<Finding> gap(Promise promise, History history, Predicate<Client> concerned) {
        return why(history, concerned).map(because -> Finding.of(promise, Verdict.VOID, because));
    }

    private static Optional<String> why(History history, Predicate<Client> concerned) {
        var act = history.injectedAt();
        if (act.isEmpty() || history.began(Phase.READ_BACK).isEmpty()) {
            return Optional.of("no fault was injected, or the run is incomplete");
        }
        var clients = history.externalClients().stream().filter(concerned).toList();
        if (clients.isEmpty()) {
            return Optional.of(
                    history.externalClients().isEmpty() ? "no client ever ran" : "no client of that kind ever ran");
        }
        for (var client : clients) {
            var last = history.all(Op.class)
                    .filter(op -> op.client().equals(client.name()))
                    .mapToLong(Op::scheduled)
                    .max();
            var timeout = client.settled().plus(client.deadline()).toNanos();
            if (last.isEmpty()
                    || last.getAsLong() < history.judgedUntil(client) - timeout
                    || last.getAsLong() < act.getAsLong()) {
                return Optional.of(client + " stopped sending requests before the observation ended");
            }
        }
        return Optional.empty();
    }
}
