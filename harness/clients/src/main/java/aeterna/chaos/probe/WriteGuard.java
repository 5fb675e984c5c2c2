package aeterna.chaos.probe;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.redis.RedisProtocol;
import aeterna.chaos.extension.Key;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps each client from writing until that is known not to endanger the server's replication or the application's data. Thread-safe. */
final class WriteGuard {
    private final Set<String> safe = ConcurrentHashMap.newKeySet();
    private volatile Optional<Problem> refusal = Optional.empty();

    /** Why the client may not write now. A server that cannot be checked is checked again at the next call. */
    Optional<Reply> objection(Probes probes, String client) {
        var planned = probes.planned().stream()
                .filter(one -> one.endpoint().name().equals(client))
                .findFirst()
                .orElseThrow();
        // Memory fills during a run, so it is checked before each experiment.
        if (planned.protocol().equals(new RedisProtocol().name())) {
            return check(
                    probes,
                    planned,
                    "eviction",
                    RedisProtocol.RISK_EVICTION,
                    "could evict the application's keys, and does not write");
        }
        if (safe.contains(client)) {
            return Optional.empty();
        }
        var objection = check(
                probes,
                planned,
                "risk",
                ClientKeys.RISK_REPLICATION,
                "could stop the database's replication, and has written nothing");
        if (objection.isEmpty()) {
            safe.add(client);
        }
        return objection;
    }

    private Optional<Reply> check(
            Probes probes, PlannedClient client, String question, Key<Boolean> consent, String harm) {
        if (client.endpoint().get(consent)) {
            return Optional.empty();
        }
        var version = probes.askOne("version", ProbeWorker.VERSION);
        if (version.outcome() != Op.Outcome.OK) {
            return Optional.of(
                    Reply.fail("the probe image must be from this version of the harness: " + version.error()));
        }
        var name = client.endpoint().name();
        var risk = probes.pods().get(0).ask(question, name).reply();
        if (risk.outcome() == Op.Outcome.FAIL) {
            refusal = Optional.of(new Problem(
                    "the client '" + name + "' " + harm + ": " + risk.error(),
                    "To accept the risk instead, add " + consent + ": true to the client."));
        }
        return risk.outcome() == Op.Outcome.OK ? Optional.empty() : Optional.of(Reply.fail(risk.error()));
    }

    Optional<Problem> refusal() {
        return refusal;
    }
}
