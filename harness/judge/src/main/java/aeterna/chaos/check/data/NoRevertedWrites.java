package aeterna.chaos.check.data;

import aeterna.chaos.consistency.FinalValues;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges whether each acknowledged overwrite and delete is in effect in the end. It demands nothing of reads during a fault. */
public record NoRevertedWrites(String client) implements KeyPromise {

    /** Its id without the client. */
    public static final String ID = "noRevertedWrites";

    @Override
    public String family() {
        return ID;
    }

    @Override
    public Finding judge(History history) {
        return OldWrites.of(history, true, name -> client.isEmpty() || client.equals(name))
                .addedTo(this, ownWrites(history));
    }

    private Finding ownWrites(History history) {
        var clients = KeyOps.of(history, client, KeyWorkload.OVERWRITE);
        var keys = clients.stream()
                .flatMap(each -> each.byKey().stream())
                .map(FinalValues::new)
                .filter(key -> key.lastAcknowledged().isPresent())
                .toList();
        var wrong = keys.stream().filter(key -> key.violation().isPresent()).toList();
        if (!wrong.isEmpty()) {
            return broken(wrong.get(0), wrong.size() + " of " + keys.size());
        }
        var coverage = new KeyCoverage(this, history);
        var deleted = keys.stream()
                .filter(key -> key.allowed().equals(Set.of(KeyOp.ABSENT)))
                .count();
        var injected = history.injectedAt().orElse(Long.MAX_VALUE);
        if (deleted == 0) {
            return coverage.unproven("no key ended with an acknowledged delete");
        }
        if (clients.stream()
                .anyMatch(each -> each.ops().stream().noneMatch(op -> !op.reads() && op.ended() > injected))) {
            return coverage.unproven("the client sent no write after the injection");
        }
        return coverage.unreadKey(clients)
                .orElseGet(() -> Finding.of(
                        this,
                        Verdict.HELD,
                        "all " + keys.size() + " keys are as last written, " + deleted + " of them deleted"));
    }

    private Finding broken(FinalValues key, String share) {
        var read = key.violation().orElseThrow();
        var earlier = key.ops().stream()
                .filter(op -> op.ok() && !op.reads() && op.value() == read.value())
                .findFirst();
        var proof = Stream.concat(
                        earlier.stream(), Stream.of(key.lastAcknowledged().orElseThrow(), read))
                .toList();
        var reason = read.value() == KeyOp.ABSENT
                ? Reason.DATA_LOST
                : earlier.isPresent() ? Reason.REVERTED : Reason.UNWRITTEN_VALUE;
        return Finding.of(
                        this,
                        Verdict.BROKEN,
                        share + " keys lost an acknowledged write or delete; " + read.key() + ": "
                                + proof.stream().map(KeyOp::action).collect(Collectors.joining(", then ")))
                .withReason(reason)
                .withProof(proof);
    }

    @Override
    public String toString() {
        return naming("no overwrite or delete is reverted");
    }
}
