package aeterna.chaos.check.data;

import aeterna.chaos.consistency.transaction.ListAppendCheck;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Optional;

/** Judges whether list-append transactions keep an isolation level, and whether every committed append survives. */
public record IsolationKept(String client, IsolationLevel level) implements TransactionPromise {
    @Override
    public String family() {
        return "isolation";
    }

    @Override
    public Finding judge(History history) {
        return judgeTransactions(history, TransactionWorkload.LIST_APPEND, "no forbidden anomaly");
    }

    @Override
    public Optional<Finding> check(List<Transaction> transactions) {
        var result =
                ListAppendCheck.of(transactions, level, transactions.stream().anyMatch(Transaction::finalRead));
        if (result.tooLarge()) {
            var because = "the search for cycles is limited to " + ListAppendCheck.MAX_TRANSACTIONS
                    + " transactions and " + ListAppendCheck.MAX_DEPENDENCIES
                    + " dependencies; lower the client's rate, or shorten the experiment";
            return Optional.of(Finding.of(this, Verdict.VOID, because).withReason(Reason.SEARCH_LIMIT));
        }
        return result.anomaly().map(this::broken);
    }

    @Override
    public String toString() {
        return naming("transactions keep the level " + level.code());
    }
}
