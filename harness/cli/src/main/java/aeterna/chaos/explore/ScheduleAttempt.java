package aeterna.chaos.explore;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.TransactionProof;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the search keeps of one run of a schedule. The history stays on disk.
 *
 * @param because the reason for the verdict
 * @param injected whether the schedule started
 * @param healedEarly whether it is VOID only because a fault was removed before the stack had recovered from it
 * @param held the ids of the promises that were HELD
 * @param violations the promises that were BROKEN, safety promises first
 */
public record ScheduleAttempt(
        Verdict verdict,
        String because,
        boolean injected,
        boolean healedEarly,
        Set<String> held,
        List<Violation> violations,
        StretchRecord tested) {
    /**
     * A broken promise.
     *
     * @param promise its id
     * @param after the time from the start of the schedule to the violation, if the history shows it
     * @param step the number of the last step that had begun by then; 0 if that is unknown
     * @param oldData whether only the data of earlier runs was affected
     * @param proof the transactions that prove it, as lines of text; empty for other promises
     */
    public record Violation(
            String promise,
            boolean safety,
            String because,
            Optional<Duration> after,
            int step,
            boolean oldData,
            List<String> proof) {
        public Violation(String promise, boolean safety, String because, Optional<Duration> after) {
            this(promise, safety, because, after, 0, false, List.of());
        }
    }

    public ScheduleAttempt {
        held = Set.copyOf(held);
        violations = violations.stream()
                .sorted(Comparator.comparing(violation -> !violation.safety()))
                .toList();
    }

    /** The outcome of a history whose experiment declared these promises. */
    public static ScheduleAttempt of(History history, List<Promise> promises) {
        var safety = Stream.concat(promises.stream(), ImplicitChecks.safety(history, List.of()).stream())
                .filter(Promise::safety)
                .map(Promise::id)
                .collect(Collectors.toSet());
        return new ScheduleAttempt(
                history.judged().verdict(),
                history.judged().because(),
                history.injectedAt().isPresent(),
                history.judged().reason() == Reason.ENDED_BY_HEALING
                        && history.judged().verdict() == Verdict.VOID
                        && findings(history, Verdict.VOID)
                                .allMatch(finding -> finding.reason() == Reason.ENDED_BY_HEALING),
                Stream.concat(findings(history, Verdict.HELD).map(Finding::id), implicitlyHeld(history))
                        .collect(Collectors.toSet()),
                findings(history, Verdict.BROKEN)
                        .map(finding -> new Violation(
                                finding.id(),
                                safety.contains(finding.id()),
                                finding.because(),
                                after(finding, history),
                                after(finding, history)
                                        .map(time -> stepAt(time, history))
                                        .orElse(0),
                                finding.reason() == Reason.OLD_DATA_LOST,
                                finding.transactionProof()
                                        .map(TransactionProof::lines)
                                        .orElse(List.of())))
                        .toList(),
                StretchRecord.of(history));
    }

    private static int stepAt(Duration time, History history) {
        var moment = history.injectedAt().orElseThrow() + time.toNanos();
        return history.all(StepEvent.StepBegan.class)
                .filter(step -> step.at() <= moment)
                .mapToInt(StepEvent::step)
                .max()
                .orElse(0);
    }

    /** A history lists an implicit check only if it is BROKEN, so the others are judged again. */
    private static Stream<String> implicitlyHeld(History history) {
        if (history.began(Phase.READ_BACK).isEmpty()
                || history.voided().isPresent()
                || history.first(StepEvent.StepMissed.class).isPresent()
                || history.first(RunEvent.FaultStuck.class).isPresent()) {
            return Stream.empty();
        }
        var listed = history.all(Finding.class).toList();
        return Stream.concat(
                        ImplicitChecks.safety(history, listed).stream(), ImplicitChecks.finalState(listed).stream())
                .filter(check ->
                        listed.stream().noneMatch(finding -> finding.id().equals(check.id())))
                .filter(check -> check.judge(history).verdict() == Verdict.HELD)
                .map(Promise::id);
    }

    private static Stream<Finding> findings(History history, Verdict verdict) {
        return history.all(Finding.class).filter(finding -> finding.verdict() == verdict);
    }

    /** The start of the first outage, the end of a proof's transactions, or the last lost write: what lost it came no earlier. */
    private static Optional<Duration> after(Finding finding, History history) {
        var moment = finding.outages().stream().map(Outage::from).min(Comparator.naturalOrder());
        if (finding.transactionProof().isPresent()) {
            moment = finding.transactionProof().get().transactions().stream()
                    .filter(each -> each.role() == TransactionRole.CONCURRENT)
                    .map(Transaction::ended)
                    .max(Comparator.naturalOrder());
        } else if (finding.reason() == Reason.DATA_LOST) {
            var lost = Ledger.of(history).lost();
            moment = Ledger.writes(history)
                    .filter(op -> op.acknowledged() && lost.contains(op.key()))
                    .map(Op::ended)
                    .max(Comparator.naturalOrder());
        }
        return moment.filter(at -> history.injectedAt().isPresent())
                .map(at ->
                        Duration.ofNanos(Math.max(0, at - history.injectedAt().orElseThrow())));
    }

    /** The verdict in words. The usual remedy for {@code ended-by-healing} is left out, because the search chooses the durations. */
    String outcome() {
        if (healedEarly) {
            return "VOID (ended-by-healing): a fault was too short to show a recovery; every other promise was kept";
        }
        return verdict + (verdict == Verdict.HELD ? "" : ": " + because);
    }

    /** The violation of that promise, if it was BROKEN. */
    Optional<Violation> violation(String promise) {
        return violations.stream()
                .filter(violation -> violation.promise().equals(promise))
                .findFirst();
    }

    /**
     * Whether the schedule reproduces a violation of that promise. An outage that ended with its fault, within the limit, counts as HELD:
     * leaving such runs out would count only the replays that broke.
     */
    Verdict on(String promise) {
        if (violation(promise).isPresent()) {
            return Verdict.BROKEN;
        }
        return held.contains(promise) || verdict == Verdict.HELD || healedEarly ? Verdict.HELD : Verdict.VOID;
    }

    /** Whether a safety promise broke. The stack's data may then be damaged, although its health checks pass. */
    public boolean unsafe() {
        return violations.stream().anyMatch(Violation::safety);
    }
}
