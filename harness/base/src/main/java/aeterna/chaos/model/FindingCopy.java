package aeterna.chaos.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The components that a copy of a {@link Finding} may change, so that each copy method names only its changes. */
final class FindingCopy {
    Verdict verdict;
    Duration error;
    String because;
    List<Outage> outages;
    Reason reason;
    List<KeyOp> proof;
    boolean excused;
    Optional<TransactionProof> transactionProof;
    List<Remark> remarks;
    boolean standalone;

    private FindingCopy(Finding original) {
        verdict = original.verdict();
        error = original.error();
        because = original.because();
        outages = original.outages();
        reason = original.reason();
        proof = original.proof();
        excused = original.excused();
        transactionProof = original.transactionProof();
        remarks = original.remarks();
        standalone = original.standalone();
    }

    static Finding of(Finding original, Consumer<FindingCopy> change) {
        var copy = new FindingCopy(original);
        change.accept(copy);
        return new Finding(
                original.promise(),
                copy.verdict,
                original.limit(),
                original.measured(),
                copy.error,
                copy.because,
                copy.outages,
                original.id(),
                copy.reason,
                copy.proof,
                copy.excused,
                copy.transactionProof,
                copy.remarks,
                copy.standalone,
                original.label(),
                original.safety());
    }
}
