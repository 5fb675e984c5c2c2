package aeterna.chaos.check.data;

import aeterna.chaos.consistency.Anomaly;
import aeterna.chaos.consistency.KeySequence;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the promises about reads share: the keys that a single writer wrote, and the evidence that HELD needs. */
final class SequenceReads {
    private final List<KeyOps> clients;
    /** By client and key. */
    private final Map<List<String>, KeySequence> keys = new LinkedHashMap<>();

    private final KeyCoverage coverage;

    SequenceReads(Promise promise, History history, String client) {
        clients = KeyOps.of(history, client, KeyWorkload.SEQUENCE);
        clients.stream()
                .flatMap(each -> each.byKey().stream())
                .forEach(ops -> keys.put(key(ops.get(0)), new KeySequence(ops)));
        coverage = new KeyCoverage(promise, history);
    }

    private static List<String> key(KeyOp op) {
        return List.of(op.client(), op.key());
    }

    List<KeyOps> clients() {
        return clients;
    }

    KeyCoverage coverage() {
        return coverage;
    }

    /** The keys in which a higher value is a newer one. */
    Stream<KeySequence> orderly() {
        return keys.values().stream().filter(KeySequence::orderly);
    }

    /** Every key of one client. */
    Stream<KeySequence> keysOf(KeyOps client) {
        return keys.entrySet().stream()
                .filter(key -> key.getKey().get(0).equals(client.client()))
                .map(Map.Entry::getValue);
    }

    /** The write of the value that a read returned. */
    Optional<KeyOp> writeOf(KeyOp read) {
        return keys.get(key(read)).writeOf(read);
    }

    /** A VOID finding if the absence of violations proves nothing. */
    Optional<Finding> unproven() {
        return keys.entrySet().stream()
                .filter(key -> !key.getValue().orderly())
                .findFirst()
                .map(key -> coverage.unproven(key.getKey().get(0) + " did not write the key "
                                + key.getKey().get(1)
                                + " in order: write increasing numbers one at a time, and change the key after"
                                + " an unknown write")
                        .withReason(Reason.CLIENT_FAILED))
                .or(() -> coverage.gap(clients));
    }

    /** What a HELD finding rests on. */
    String extent() {
        return coverage.extent(clients);
    }

    /** The two operations of an anomaly, and the writes of their values. */
    List<KeyOp> proof(Anomaly anomaly) {
        var proof = new ArrayList<>(List.of(anomaly.newer(), anomaly.read()));
        writeOf(anomaly.newer()).ifPresent(proof::add);
        writeOf(anomaly.read()).ifPresent(proof::add);
        return proof.stream()
                .distinct()
                .sorted(Comparator.comparingLong(KeyOp::sent))
                .toList();
    }

    static String describe(Anomaly anomaly) {
        return "key " + anomaly.read().key() + ", " + KeyOps.describe(anomaly.read()) + ", " + Words.of(anomaly.age())
                + " after " + KeyOps.describe(anomaly.newer());
    }
}
