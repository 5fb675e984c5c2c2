package aeterna.chaos.probe;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps each client from its first write until that is known not to endanger the server's replication. Thread-safe. */
final class WriteGuard {
    private final Set<String> safe = ConcurrentHashMap.newKeySet();
    private volatile Optional<Problem> refusal = Optional.empty();

    /** Why the client may not write now. A server that cannot be checked is checked again at the next call. */
    Optional<Reply> objection(Probes probes, String client) {
        var pod = probes.pods().get(0);
        if (safe.contains(client)
                || probes.planned().stream()
                        .map(PlannedClient::endpoint)
                        .anyMatch(spec -> spec.name().equals(client) && spec.get(ClientKeys.RISK_REPLICATION))) {
            return Optional.empty();
        }
        var version = probes.askOne("version", ProbeWorker.VERSION);
        if (version.outcome() != Op.Outcome.OK) {
            return Optional.of(
                    Reply.fail("the probe image must be from this version of the harness: " + version.error()));
        }
        var risk = pod.ask("risk", client).reply();
        if (risk.outcome() == Op.Outcome.OK) {
            safe.add(client);
            return Optional.empty();
        }
        if (risk.outcome() == Op.Outcome.FAIL) {
            refusal = Optional.of(new Problem(
                    "the client '" + client + "' could stop the database's replication, and has written nothing: "
                            + risk.error(),
                    "To accept the risk instead, add " + ClientKeys.RISK_REPLICATION + ": true to the client."));
        }
        return Optional.of(Reply.fail(risk.error()));
    }

    Optional<Problem> refusal() {
        return refusal;
    }
}
