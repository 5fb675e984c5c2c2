package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.TransactionProof.ProofStep;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Checks that reads of all accounts return the total that they were opened with. No transfer changes it, whatever its outcome. */
public final class TransferCheck {
    private TransferCheck() {}

    /** The first read with another total. */
    public static Optional<TransactionAnomaly> firstWrongTotal(Transaction opening, List<Transaction> history) {
        var total = BigInteger.valueOf(
                opening.ops().stream().mapToLong(MicroOp::value).sum());
        return history.stream()
                .filter(read -> read.ok() && !read.writes())
                // A snapshot from before the opening is stale, but consistent.
                .filter(read -> read.finalRead()
                        || read.ops().stream().anyMatch(op -> !op.result().isEmpty()))
                .flatMap(read -> mismatch(read, total)
                        .map(what -> proven(
                                opening,
                                read,
                                "T1 opened the accounts with a total of " + total + ", and T2 read " + what))
                        .stream())
                .findFirst();
    }

    private static Optional<String> mismatch(Transaction read, BigInteger total) {
        var sum = BigInteger.ZERO;
        for (var op : read.ops()) {
            if (op.result().size() != 1 || op.result().contains(MicroOp.GARBLED)) {
                return Optional.of("no valid balance in k" + op.key());
            }
            sum = sum.add(BigInteger.valueOf(op.result().get(0)));
        }
        return sum.equals(total) ? Optional.empty() : Optional.of("a total of " + sum);
    }

    private static TransactionAnomaly proven(Transaction opening, Transaction read, String because) {
        return new TransactionAnomaly(
                AnomalyType.WRONG_TOTAL,
                new TransactionProof(List.of(opening, read), List.of(new ProofStep(0, 1, "sum", because))));
    }
}
