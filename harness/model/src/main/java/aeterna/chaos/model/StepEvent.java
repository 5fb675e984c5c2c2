package aeterna.chaos.model;

import java.util.HashSet;
import java.util.Set;

/** What happened to one step of a schedule. These entries are new in format 4. */
public sealed interface StepEvent extends Entry {
    /** The step's number, from 1. */
    int step();

    /**
     * The step's injection begins.
     *
     * @param fault the step in words
     * @param held whether the fault stays in place until it is removed
     */
    record StepBegan(long at, int step, String fault, Injected planned, boolean held) implements StepEvent {}

    /** The step's witness was polled from {@code began} until {@code at}. */
    record StepSighted(long began, long at, int step, Observation sighting) implements StepEvent {}

    /** The removal of the step's fault begins. */
    record StepRemoving(long at, int step) implements StepEvent {}

    /** The step's rollback is complete. */
    record StepRemoved(long at, int step) implements StepEvent {}

    /** The step could not be carried out or verified, and the schedule ends here. The experiment cannot be HELD. */
    record StepMissed(long at, int step, String because, Reason reason) implements StepEvent {}

    /** A schedule with {@code safetyOnly} could not carry out or verify the step, which does not count as a fault. New in format 5. */
    record StepSkipped(long at, int step, String because) implements StepEvent {}

    /** The step's injection or removal waited for an event from {@code began} until {@code at}. New in format 5. */
    record StepWaited(long began, long at, int step, String event, boolean happened) implements StepEvent {}

    /** The numbers of the steps whose witness saw their effect, and did not disprove it later. */
    static Set<Integer> witnessed(History history) {
        var begun = new HashSet<Integer>();
        var seen = new HashSet<Integer>();
        history.all(StepEvent.class).forEach(event -> {
            if (event instanceof StepBegan) {
                begun.add(event.step());
            } else if (event instanceof StepSighted look
                    && begun.contains(look.step())
                    && look.sighting().ofTargets() == Observation.Extent.LANDED) {
                seen.add(look.step());
            }
        });
        history.all(StepSkipped.class).forEach(skipped -> seen.remove(skipped.step()));
        return seen;
    }
}
