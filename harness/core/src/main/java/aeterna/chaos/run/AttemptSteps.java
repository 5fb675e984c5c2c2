package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Runs the phases of an experiment, and keeps the first cause for which it became VOID. */
final class AttemptSteps {
    private final AttemptRecorder notes;
    private final Timekeeper time;
    private final Progress progress;
    private final AbortConditions aborting;
    private Duration budget;
    private final long began;

    private boolean isVoid;
    private Throwable cause;
    private boolean interrupted;
    private OptionalLong previousEnded = OptionalLong.empty();

    /** The body of a phase. An exception makes the attempt VOID. */
    interface RunStep {
        void take() throws Exception;
    }

    AttemptSteps(AttemptRecorder notes, Timekeeper time, Progress progress, AbortConditions aborting, Duration budget) {
        this.notes = notes;
        this.time = time;
        this.progress = progress;
        this.aborting = aborting;
        this.budget = budget;
        began = time.nanos();
    }

    /** Runs a phase unless the attempt is already VOID. */
    void unlessVoid(Phase phase, RunStep runStep) {
        noteInterrupt(phase);
        if (!isVoid) {
            take(phase, () -> {
                requireInBudget();
                runStep.take();
            });
        }
    }

    /** Runs a phase even after a failure or an interrupt. Its errors never replace the original cause. */
    void always(Phase phase, RunStep runStep) {
        aborting.end();
        noteInterrupt(phase);
        take(phase, runStep);
    }

    private void take(Phase phase, RunStep runStep) {
        notes.record(new Entry.PhaseBegan(previousEnded.orElseGet(time::nanos), phase));
        previousEnded = OptionalLong.empty();
        var within = phase == Phase.HEAL_LEFTOVERS ? " (time limit for all phases: " + Words.of(budget) + ")" : "";
        var shown = progress.beginQuietly(phase.label() + within, "");
        try {
            runStep.take();
            shown.close();
        } catch (InconclusiveException inconclusive) {
            voided(inconclusive.reason(), inconclusive.getMessage(), inconclusive.getCause());
            shown.failed(inconclusive.getMessage());
        } catch (InterruptedException stopped) {
            voidedByInterrupt("interrupted during the phase '" + phase.label() + "'", stopped);
            shown.failed(aborting.because().map(why -> "aborted").orElse("interrupted"));
        } catch (Throwable failed) { // Including Errors: the fault must still be rolled back.
            var what = AttemptRecorder.said(failed);
            voided(reason(phase, failed), "could not " + phase.label() + ": " + what, failed);
            shown.failed(what);
        }
    }

    /** A {@link Problem} is a refusal that the step foresaw; anything else is an error of the harness. */
    private Reason reason(Phase phase, Throwable failed) {
        if (!(failed instanceof Problem)) {
            return Reason.HARNESS_ERROR;
        }
        return switch (phase) {
            case STEADY, WARM_UP -> Reason.UNSTEADY;
            case INJECT -> notes.history().injectedAt().isPresent() ? Reason.FAULT_MISSED : Reason.NOT_APPLICABLE;
            default -> Reason.HARNESS_ERROR;
        };
    }

    /** Dates the end of the current step, and so the beginning of the next, to an earlier moment. */
    void endedAt(long moment) {
        previousEnded = OptionalLong.of(moment);
    }

    /** Allows that much more time for all steps. */
    void extendBudget(Duration more) {
        budget = budget.plus(more);
    }

    void requireInBudget() throws InconclusiveException {
        if (time.since(began).compareTo(budget) > 0) {
            throw new InconclusiveException(
                    Reason.HARNESS_ERROR, "the run exceeded its time limit of " + Words.of(budget));
        }
    }

    /** Voids the attempt if it was interrupted. Clears the flag, so that the rollback is not interrupted too. */
    private void noteInterrupt(Phase next) {
        if (Thread.interrupted()) {
            voidedByInterrupt("interrupted before the phase '" + next.label() + "'", new InterruptedException());
        }
    }

    /** An interrupt from an abort condition is not propagated to the caller. */
    private void voidedByInterrupt(String otherwise, InterruptedException stopped) {
        var abort = aborting.because();
        if (abort.isEmpty()) {
            interrupted(otherwise, stopped);
        } else {
            voided(Reason.ABORTED, "aborted: " + abort.get(), stopped);
        }
    }

    /** Voids the attempt after an external interrupt, which {@link #restoreInterrupt} later restores. */
    void interrupted(String why, InterruptedException stopped) {
        interrupted = true;
        voided(Reason.INTERRUPTED, why, stopped);
    }

    private void voided(Reason code, String why, Throwable thrown) {
        notes.record(new Entry.Voided(time.nanos(), why, code));
        if (!isVoid) {
            isVoid = true;
            cause = thrown;
        }
    }

    boolean isVoid() {
        return isVoid;
    }

    /** The exception that made the attempt VOID, if any. */
    Optional<Throwable> cause() {
        return Optional.ofNullable(cause);
    }

    /** Passes an interrupt from outside on to the caller. */
    void restoreInterrupt() {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
