package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The result of one promise.
 *
 * @param promise the promise's stored text; show {@link #label()} to users
 * @param verdict whether the promise was kept
 * @param limit the promised time; empty if the promise has none
 * @param measured the measured time; empty if nothing could be measured
 * @param error the measurement error (±) of {@code measured}, zero or more
 * @param because the symptom or the reason in one sentence, for display
 * @param outages each client's outage, for the timeline; empty unless the promise is about outages
 * @param id the promise's {@linkplain Promise#id() id}
 * @param reason the reason code if it is not HELD
 * @param proof the operations that prove a consistency violation, in the order of sending; otherwise empty
 * @param excused whether the promise was not kept, in an experiment that proves nothing
 * @param transactionProof the transactions that prove an isolation violation
 * @param remarks further facts
 * @param standalone whether {@code because} is clear without the promise's label
 * @param label the promise's {@linkplain Promise#label() display name}
 * @param safety whether the promise is about {@linkplain Promise#safety() safety}
 */
@API(status = STABLE)
public record Finding(
        String promise,
        Verdict verdict,
        Optional<Duration> limit,
        Optional<Duration> measured,
        Duration error,
        String because,
        @API(status = INTERNAL) List<Outage> outages,
        String id,
        @API(status = INTERNAL) Reason reason,
        @API(status = INTERNAL) List<KeyOp> proof,
        @API(status = INTERNAL) boolean excused,
        @API(status = INTERNAL) Optional<TransactionProof> transactionProof,
        @API(status = INTERNAL) List<Remark> remarks,
        @API(status = INTERNAL) boolean standalone,
        String label,
        @API(status = INTERNAL) boolean safety)
        implements Entry {
    public Finding {
        outages = List.copyOf(outages);
        proof = List.copyOf(proof);
        remarks = List.copyOf(remarks);
    }

    /** A finding of a promise that is known only by its text and id. */
    @API(status = INTERNAL)
    public Finding(
            String promise,
            Verdict verdict,
            Optional<Duration> limit,
            Optional<Duration> measured,
            Duration error,
            String because,
            List<Outage> outages,
            String id,
            Reason reason) {
        this(
                promise,
                verdict,
                limit,
                measured,
                error,
                because,
                outages,
                id,
                reason,
                List.of(),
                false,
                Optional.empty(),
                List.of(),
                false,
                PromiseLabels.of(promise),
                PromiseIds.isAboutSafety(id));
    }

    /** The reason as a sentence that is clear by itself. */
    @API(status = INTERNAL)
    public String statement() {
        return standalone ? because : label() + ": " + because;
    }

    /** A copy whose reason needs no label, because it states the limit or the violation. */
    @API(status = INTERNAL)
    public Finding asStandalone() {
        return changed(copy -> copy.standalone = true);
    }

    @API(status = INTERNAL)
    public Finding with(Remark remark) {
        return with(List.of(remark));
    }

    /** A copy with further remarks. */
    @API(status = INTERNAL)
    public Finding with(List<Remark> more) {
        var all = Stream.concat(remarks.stream(), more.stream()).toList();
        return changed(copy -> copy.remarks = all);
    }

    /** A VOID copy for that reason. What was measured becomes its first remark. */
    @API(status = INTERNAL)
    public Finding voidedBy(Reason code, String why) {
        var all = Stream.concat(Stream.of(Remark.essential(statement())), remarks.stream())
                .toList();
        return changed(copy -> {
            copy.verdict = Verdict.VOID;
            copy.because = why;
            copy.reason = code;
            copy.remarks = all;
            copy.standalone = true;
        });
    }

    /** A copy with another verdict, and with {@code more} appended to its reason. */
    public Finding withVerdict(Verdict newVerdict, String more) {
        var why = newVerdict == verdict ? reason : Reason.defaultFor(newVerdict);
        return changed(copy -> {
            copy.verdict = newVerdict;
            copy.because = because + more;
            copy.reason = why;
        });
    }

    /** A finding without a measurement. */
    public static Finding of(Promise promise, Verdict verdict, String because) {
        return of(promise, verdict, Optional.empty(), because);
    }

    /** A finding with an exact measurement. */
    public static Finding of(Promise promise, Verdict verdict, Duration measured, String because) {
        return of(promise, verdict, Optional.of(measured), because);
    }

    private static Finding of(Promise promise, Verdict verdict, Optional<Duration> measured, String because) {
        var finding = new Finding(
                promise.toString(),
                verdict,
                promise.limit(),
                measured,
                Duration.ZERO,
                because,
                List.of(),
                promise.id(),
                Reason.defaultFor(verdict),
                List.of(),
                false,
                Optional.empty(),
                List.of(),
                false,
                promise.label(),
                promise.safety());
        return finding.overLimit() ? finding.whenBroken(Reason.LATE) : finding;
    }

    /** Whether the measured time exceeds the limit, whatever the verdict is. */
    public boolean overLimit() {
        return measured.isPresent() && limit.isPresent() && measured.get().compareTo(limit.get()) > 0;
    }

    /** Whether its time spans failed requests among served ones, and so is not the length of an outage. */
    @API(status = INTERNAL)
    public boolean intermittent() {
        return overLimit() && (reason == Reason.ERRORS || reason == Reason.RELAPSED);
    }

    /** Whether the promise was missed, even if the miss is excused. */
    @API(status = INTERNAL)
    public boolean missed() {
        return verdict == Verdict.BROKEN || excused || starved() || reason == Reason.IMMOVABLE_VOLUME || overLimit();
    }

    /** Whether it found that acknowledged writes are gone. */
    @API(status = INTERNAL)
    public boolean lostData() {
        return reason == Reason.DATA_LOST || reason == Reason.OLD_DATA_LOST;
    }

    /** Whether it is a miss that the host's lack of CPUs may explain. */
    @API(status = INTERNAL)
    public boolean starved() {
        return reason == Reason.CPU_STARVED || (reason == Reason.OVERLOADED && excused);
    }

    /** A VOID copy of a miss on a host that was overloaded before the fault. */
    @API(status = INTERNAL)
    public Finding voidedByOverload(String why) {
        return voidedBy(Reason.OVERLOADED, why).changed(copy -> copy.excused = true);
    }

    /** Turns a miss into a VOID that still counts in the {@code Series}, so a retry cannot replace it. */
    @API(status = INTERNAL)
    public Finding excusedBy(String excuse) {
        return changed(copy -> {
            copy.verdict = Verdict.VOID;
            copy.error = Duration.ZERO;
            copy.because = excuse + because;
            copy.outages = List.of();
            copy.reason = Reason.NO_EVIDENCE;
            copy.proof = List.of();
            copy.excused = true;
            copy.transactionProof = Optional.empty();
            copy.standalone = false;
        });
    }

    @API(status = INTERNAL)
    public Finding withReason(Reason why) {
        return changed(copy -> copy.reason = why);
    }

    /** Sets the reason only if the verdict is BROKEN. */
    @API(status = INTERNAL)
    public Finding whenBroken(Reason why) {
        return verdict == Verdict.BROKEN ? withReason(why) : this;
    }

    /** A copy with that measurement error (±). */
    public Finding withError(Duration other) {
        return changed(copy -> copy.error = other);
    }

    @API(status = INTERNAL)
    public Finding withOutages(List<Outage> others) {
        return changed(copy -> copy.outages = others);
    }

    @API(status = INTERNAL)
    public Finding withProof(List<KeyOp> operations) {
        return changed(copy -> copy.proof = operations);
    }

    @API(status = INTERNAL)
    public Finding withTransactionProof(TransactionProof transactions) {
        return changed(copy -> copy.transactionProof = Optional.of(transactions));
    }

    private Finding changed(Consumer<FindingCopy> change) {
        var copy = new FindingCopy();
        change.accept(copy);
        return new Finding(
                promise,
                copy.verdict,
                limit,
                measured,
                copy.error,
                copy.because,
                copy.outages,
                id,
                copy.reason,
                copy.proof,
                copy.excused,
                copy.transactionProof,
                copy.remarks,
                copy.standalone,
                label,
                safety);
    }

    /** The components that a copy may change, so that each copy method names only its changes. */
    private final class FindingCopy {
        Verdict verdict = verdict();
        Duration error = error();
        String because = because();
        List<Outage> outages = outages();
        Reason reason = reason();
        List<KeyOp> proof = proof();
        boolean excused = excused();
        Optional<TransactionProof> transactionProof = transactionProof();
        List<Remark> remarks = remarks();
        boolean standalone = standalone();
    }
}
