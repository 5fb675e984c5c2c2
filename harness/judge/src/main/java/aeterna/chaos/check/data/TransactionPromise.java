package aeterna.chaos.check.data;

import aeterna.chaos.consistency.transaction.TransactionAnomaly;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.TransactionProof.ProofStep;
import aeterna.chaos.model.Verdict;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A promise about the transactions of one workload. */
interface TransactionPromise extends KeyPromise {
    /** A proof with more transactions is not drawn. */
    int LONGEST_PROOF = 40;

    /** The most steps of a proof that the reason lists. */
    int LISTED_STEPS = 4;

    /** The finding for the transactions on one set of keys; empty if they show nothing wrong. */
    Optional<Finding> check(List<Transaction> transactions);

    /**
     * Judges each set of keys, and reports the worst result.
     *
     * @param kept what a HELD finding says about the transactions
     */
    default Finding judgeTransactions(History history, TransactionWorkload workload, String kept) {
        var groups = history.all(Transaction.class)
                .filter(each -> each.workload() == workload
                        && (client().isEmpty() || each.client().equals(client())))
                .collect(Collectors.groupingBy(
                        each -> List.of(each.client(), each.keyPrefix()), LinkedHashMap::new, Collectors.toList()))
                .values();
        if (groups.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no client recorded transactions for this check");
        }
        return groups.stream()
                .flatMap(group -> check(group).or(() -> new TransactionCoverage(this, history, group).gap()).stream())
                .min(Comparator.comparing(finding -> finding.verdict() != Verdict.BROKEN))
                .orElseGet(() -> Finding.of(
                        this,
                        Verdict.HELD,
                        kept + " in "
                                + groups.stream()
                                        .map(TransactionCoverage::extent)
                                        .collect(Collectors.joining("; "))));
    }

    default Finding broken(TransactionAnomaly anomaly) {
        var proof = anomaly.proof();
        var steps = proof.steps().size() > LISTED_STEPS
                ? "a cycle of " + proof.steps().size() + " dependencies"
                : proof.steps().stream().map(ProofStep::because).collect(Collectors.joining("; "));
        var because = anomaly.type().label() + " at "
                + proof.transactions().get(0).isolation().sql() + ": " + steps;
        var finding = Finding.of(this, Verdict.BROKEN, because)
                .withReason(anomaly.type().reason());
        return proof.transactions().size() > LONGEST_PROOF ? finding : finding.withTransactionProof(proof);
    }
}
