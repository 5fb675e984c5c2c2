package aeterna.chaos.model;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The few transactions that prove a violation, and how they depend on each other.
 *
 * @param transactions each with only its operations on the keys that matter
 */
public record TransactionProof(List<Transaction> transactions, List<ProofStep> steps) {
    public TransactionProof {
        transactions = List.copyOf(transactions);
        steps = List.copyOf(steps);
    }

    /**
     * An arrow between two transactions, which are given by their index. Both are the same if one transaction is the whole proof.
     *
     * @param label a short word, such as {@code rw}
     */
    public record ProofStep(int from, int to, String label, String because) {
        /** Such as {@code T1 --rw--> T2}. */
        public String arrow() {
            return from == to ? name(from) : name(from) + " --" + label + "--> " + name(to);
        }
    }

    /** The name of the transaction with that index. */
    public static String name(int index) {
        return "T" + (index + 1);
    }

    /** The proof as text: the transactions, and then the steps. */
    public List<String> lines() {
        var listed = IntStream.range(0, transactions.size())
                .mapToObj(index -> name(index) + " (" + transactions.get(index).origin() + "): "
                        + String.join("; ", transactions.get(index).actions()));
        return Stream.concat(listed, steps.stream().map(step -> step.arrow() + ": " + step.because()))
                .toList();
    }
}
