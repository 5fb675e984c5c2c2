package aeterna.chaos.consistency.transaction;

import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.TransactionProof.ProofStep;
import java.util.List;
import java.util.Set;

/** A violation and its proof. */
public record TransactionAnomaly(AnomalyType type, TransactionProof proof) {
    /** One that a single transaction proves. The reason calls it T1. */
    static TransactionAnomaly of(AnomalyType type, int key, Transaction only, String because) {
        return new TransactionAnomaly(
                type, new TransactionProof(List.of(only.only(Set.of(key))), List.of(new ProofStep(0, 0, "", because))));
    }

    /** One that two transactions prove. The reason calls them T1 and T2. */
    static TransactionAnomaly of(
            AnomalyType type, int key, Transaction first, String label, Transaction second, String because) {
        var both = List.of(first.only(Set.of(key)), second.only(Set.of(key)));
        return new TransactionAnomaly(type, new TransactionProof(both, List.of(new ProofStep(0, 1, label, because))));
    }
}
