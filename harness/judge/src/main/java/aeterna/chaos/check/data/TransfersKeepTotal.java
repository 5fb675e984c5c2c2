package aeterna.chaos.check.data;

import aeterna.chaos.consistency.transaction.TransferCheck;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Optional;

/** Judges whether every read of all accounts returns the same total while transfers run. */
public record TransfersKeepTotal(String client) implements TransactionPromise {
    @Override
    public String family() {
        return "transfers";
    }

    @Override
    public Finding judge(History history) {
        return judgeTransactions(history, TransactionWorkload.TRANSFERS, "the total was kept");
    }

    @Override
    public Optional<Finding> check(List<Transaction> transactions) {
        var opening = transactions.stream()
                .filter(each -> each.role() == TransactionRole.OPENING && each.ok())
                .findFirst();
        return opening.isEmpty()
                ? Optional.of(Finding.of(this, Verdict.VOID, "the accounts were not opened"))
                : TransferCheck.firstWrongTotal(opening.get(), transactions).map(this::broken);
    }

    @Override
    public String toString() {
        return naming("transfers keep the total");
    }
}
