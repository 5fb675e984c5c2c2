package aeterna.chaos.check.data;

import aeterna.chaos.consistency.RegisterProof;
import aeterna.chaos.consistency.RegisterSearch;
import aeterna.chaos.consistency.RegisterSearch.Linearizability;
import aeterna.chaos.consistency.StepBudget;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Judges whether each key behaves as one compare-and-set register.
 *
 * @param steps the search steps that the keys share
 * @param maxBytes the memory limit for the search of one key
 */
public record LinearizableRegister(String client, long steps, long maxBytes) implements KeyPromise {
    /** Each key also gets steps of its own, so that one hard key does not hide a plain violation in a later one. */
    private static final long STEPS_PER_OPERATION = 1000;

    private static final long PROOF_STEPS = 50_000_000;
    private static final int LONGEST_PROOF = 40;
    private static final int LISTED = 8;

    public LinearizableRegister(String client) {
        this(client, RegisterSearch.MAX_STEPS, RegisterSearch.MAX_BYTES);
    }

    @Override
    public String family() {
        return "linearizable";
    }

    @Override
    public Finding judge(History history) {
        var clients = KeyOps.of(history, client, KeyWorkload.REGISTER);
        var keys = clients.stream()
                .flatMap(each -> each.until(each.completeUntil(history)).byKey().stream())
                .toList();
        var budget = new StepBudget(steps);
        var undecided = Optional.<Finding>empty();
        for (var ops : keys) {
            budget.grant(STEPS_PER_OPERATION * ops.size());
            var search = new RegisterSearch(ops, budget, maxBytes);
            var answer = search.run();
            if (answer == Linearizability.ILLEGAL) {
                return broken(ops, search.firstImpossible());
            }
            if (answer != Linearizability.LEGAL && undecided.isEmpty()) {
                undecided = Optional.of(undecided(ops, answer));
            }
        }
        var coverage = new KeyCoverage(this, history);
        return undecided
                .or(() -> coverage.gap(clients))
                .or(() -> coverage.unreadKey(clients))
                .orElseGet(() -> Finding.of(
                        this,
                        Verdict.HELD,
                        keys.stream().mapToInt(List::size).sum() + " operations on " + keys.size()
                                + (keys.size() == 1 ? " key" : " keys") + " are linearizable, with "
                                + coverage.extent(clients)));
    }

    private Finding broken(List<KeyOp> ops, KeyOp impossible) {
        var proof = RegisterProof.of(ops, impossible, new StepBudget(PROOF_STEPS));
        var because = "key " + impossible.key() + ", no order explains "
                + (proof.size() <= LISTED
                        ? proof.stream().map(KeyOps::describe).collect(Collectors.joining("; "))
                        : KeyOps.describe(impossible) + "; the proof has " + proof.size() + " operations");
        return Finding.of(this, Verdict.BROKEN, because)
                .withReason(Reason.NOT_LINEARIZABLE)
                .withProof(proof.size() <= LONGEST_PROOF ? proof : List.of());
    }

    private Finding undecided(List<KeyOp> ops, Linearizability answer) {
        var unknown = ops.stream()
                .filter(op -> op.mayWrite() && op.outcome() == KeyOutcome.UNKNOWN)
                .count();
        return Finding.of(
                        this,
                        Verdict.VOID,
                        "the search reached its " + (answer == Linearizability.OUT_OF_STEPS ? "step" : "memory")
                                + " limit on the key " + ops.get(0).key() + ", with " + ops.size() + " operations and "
                                + unknown + " unknown writes; use fewer processes, or change the key more often")
                .withReason(Reason.SEARCH_LIMIT);
    }

    @Override
    public String toString() {
        return naming("the register is linearizable");
    }
}
