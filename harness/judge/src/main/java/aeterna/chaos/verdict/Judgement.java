package aeterna.chaos.verdict;

import aeterna.chaos.check.ClientReach;
import aeterna.chaos.check.ClientReach.UnreachedTargets;
import aeterna.chaos.check.ImmovableVolumes;
import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.UsedUpRateLimits;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The verdicts of the promises and of the experiment.
 *
 * <p>The first of these rules that applies gives the experiment its verdict:
 *
 * <ol>
 *   <li>BROKEN if a promise or an implicit check is BROKEN.
 *   <li>VOID if the attempt was <i>voided</i>, for example by a failed witness, or if a step of its schedule was <i>missed</i>.
 *   <li>VOID if a promise is VOID.
 *   <li>VOID if no client reaches the fault's target.
 *   <li>HELD.
 * </ol>
 *
 * <p>Before that, the first of these rules that applies can turn a promise's own finding into VOID:
 *
 * <ol>
 *   <li>In a voided attempt, only a safety violation stands. After an interruption, so does a {@link ClearMiss}.
 *   <li>If the fault is <i>stuck</i>, such as a drain that never completes, only safety promises stand. The implicit check that
 *       the fault completes is then BROKEN.
 *   <li>After a missed step, a miss stands, but a kept promise proves nothing about the whole schedule.
 *   <li>A miss is excused if a rate limit that the clients used up, the testbed's volumes or {@link CpuStarvation} explain it.
 *       A safety violation never is.
 * </ol>
 *
 * @param notTested what a HELD verdict does not cover
 */
public record Judgement(
        Verdict verdict, Reason reason, String because, List<Finding> findings, Optional<String> notTested) {
    /** The time for a reaction whose promise has no limit. */
    private static final Duration USUAL_REACTION = Duration.ofSeconds(30);

    private Judgement(Verdict verdict, Reason reason, String because, List<Finding> findings) {
        this(verdict, reason, because, findings, Optional.empty());
    }

    /**
     * The declared promises in their order, then the implicit checks that failed.
     *
     * @param waived the ids of the implicit checks to leave out
     * @param safetyOnly whether the final state is not judged
     */
    public static Judgement of(List<Promise> promises, Collection<String> waived, boolean safetyOnly, History history) {
        var voided = history.first(Entry.Voided.class);
        var stuck = history.first(RunEvent.FaultStuck.class)
                .map(fault -> new Entry.Voided(fault.at(), "the fault did not complete", Reason.STUCK));
        var missed = history.first(StepEvent.StepMissed.class)
                .map(step -> new Entry.Voided(step.at(), step.because(), step.reason()));
        var starvation = CpuStarvation.of(history);
        var declared = promises.stream()
                .map(promise -> {
                    var finding = judge(promise, history);
                    var unproven = promise.safety() ? voided : voided.or(() -> stuck);
                    if (unproven.isPresent()
                            && !(stuck.isEmpty() && missedBefore(unproven.get(), promise, finding, history))) {
                        return keepOnlyViolations(promise, finding, unproven.get(), history);
                    }
                    if (missed.isPresent() && finding.verdict() == Verdict.HELD) {
                        return keepOnlyViolations(promise, finding, missed.get(), history);
                    }
                    return weigh(promise, finding, starvation);
                })
                .toList();
        var implicit = new ArrayList<>(ImplicitChecks.safety(history, declared));
        if (voided.isEmpty() && stuck.isEmpty() && !safetyOnly) {
            implicit.addAll(ImplicitChecks.finalState(declared));
        }
        var findings = new ArrayList<>(declared);
        implicit.stream()
                .filter(check -> waived.stream().noneMatch(id -> PromiseIds.covers(id, check.id())))
                .map(check -> weigh(check, judge(check, history), starvation))
                .filter(finding -> finding.missed()
                        || finding.reason() == Reason.HARNESS_ERROR
                        || finding.reason() == Reason.CLIENT_FAILED)
                .forEach(findings::add);
        return decidedBy(Verdict.BROKEN, findings)
                .or(() -> voided.or(() -> missed)
                        .map(why -> new Judgement(Verdict.VOID, reason(why), why.because(), findings)))
                .or(() -> decidedBy(Verdict.VOID, findings))
                .orElseGet(() -> allKept(history, promises, findings));
    }

    /** Whether the limit had clearly passed, with the fault verified, when the user interrupted the run. */
    private static boolean missedBefore(Entry.Voided why, Promise promise, Finding finding, History history) {
        return why.reason() == Reason.INTERRUPTED
                && history.began(Phase.HOLD).isPresent()
                && (finding.overLimit() || !promise.limitsOutages())
                && ClearMiss.isCertain(promise, finding, history, why.at());
    }

    private static Judgement allKept(History history, List<Promise> promises, List<Finding> findings) {
        var unreached = ClientReach.unreached(history, promises, findings);
        var because = unreached.map(UnreachedTargets::because);
        return unreached.filter(UnreachedTargets::provesNothing).isPresent()
                ? new Judgement(Verdict.VOID, Reason.NOT_REACHED, because.orElseThrow(), findings)
                : new Judgement(Verdict.HELD, Reason.NONE, "every promise was kept", findings, because);
    }

    private static Finding weigh(Promise promise, Finding finding, CpuStarvation starvation) {
        Function<History, Finding> checker = other -> judge(promise, other);
        var history = starvation.history();
        return promise.safety()
                ? finding
                : UsedUpRateLimits.excuse(promise, finding, history, checker)
                        .orElseGet(() ->
                                starvation.weigh(promise, ImmovableVolumes.weigh(finding, history, checker), checker));
    }

    /** In an experiment that proves nothing, a safety violation still stands, and any other miss stays on record. */
    private static Finding keepOnlyViolations(Promise promise, Finding finding, Entry.Voided why, History history) {
        if (promise.safety() && finding.verdict() == Verdict.BROKEN) {
            return finding;
        }
        var because = "not judged: " + why.because();
        var unproven = finding.overLimit() || (finding.missed() && hadTimeToReact(promise, finding, why, history))
                ? finding.excusedBy(because + "; until then: ")
                : Finding.of(promise, Verdict.VOID, because);
        return unproven.withReason(reason(why));
    }

    /** A reaction to the fault, such as a promotion or a pod's move, is not missed unless the fault landed and the time for it passed. */
    private static boolean hadTimeToReact(Promise promise, Finding finding, Entry.Voided why, History history) {
        if (why.reason() == Reason.STUCK || history.injectedAt().isEmpty()) {
            return false;
        }
        var allowed = finding.reason() == Reason.NEVER_HAPPENED
                ? finding.limit().orElse(USUAL_REACTION)
                : promise.hold(history);
        return allowed.isZero()
                || (history.began(Phase.HOLD).isPresent()
                        && why.at() - history.injectedAt().orElseThrow() > allowed.toNanos());
    }

    /** Clients that run in pods void an attempt without a reason code when their records are lost. */
    private static Reason reason(Entry.Voided why) {
        return why.reason() == Reason.NONE ? Reason.PROBER_STALLED : why.reason();
    }

    private static Finding judge(Promise promise, History history) {
        try {
            return promise.judge(history);
        } catch (RuntimeException crashed) {
            return Finding.of(promise, Verdict.VOID, "the checker crashed: " + Words.withCause(crashed))
                    .withReason(Reason.HARNESS_ERROR);
        }
    }

    /** A stall decides only if nothing else is unproven, because such an attempt is repeated. */
    private static Optional<Judgement> decidedBy(Verdict verdict, List<Finding> findings) {
        var deciding = findings.stream()
                .filter(finding -> finding.verdict() == verdict)
                .toList();
        var because = deciding.stream().map(Finding::statement).distinct().collect(Collectors.joining("; "));
        return deciding.stream()
                .map(Finding::reason)
                .min(Comparator.comparing(reason -> reason == Reason.PROBER_STALLED))
                .map(reason -> new Judgement(verdict, reason, because, findings));
    }
}
