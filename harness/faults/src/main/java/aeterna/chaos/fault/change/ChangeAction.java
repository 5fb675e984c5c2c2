package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;

/** What one change does to a testbed. */
public interface ChangeAction {
    /** The objects that it may create, modify or delete. */
    ChangeScope scope();

    void perform(Timekeeper time) throws InterruptedException;

    /** Whether a difference in this object shows that the change took effect. */
    default boolean isEvidence(ObjectId id) {
        return true;
    }

    /** Whether the change did anything, given the objects that differ after it. */
    default boolean tookEffect(List<ObjectId> touched) {
        return touched.stream().anyMatch(this::isEvidence) || otherEffect().isPresent();
    }

    /** Whether this object is restored from the backup. The steps of {@link #undo} restore the others. */
    default boolean isBackedUp(ObjectId id) {
        return true;
    }

    /** Whether its effect outside the objects is present; empty if it has none. */
    default Optional<Boolean> otherEffect() {
        return Optional.empty();
    }

    /** The evidence for a value of {@link #otherEffect}. */
    default String describe(boolean otherEffect) {
        return "the witness command exits with " + (otherEffect ? 0 : 1);
    }

    /** The steps that reverse its {@link #otherEffect}. */
    default List<Undo> undo() {
        return List.of();
    }

    /** Runs before the backup, so a rollback does not undo it. */
    default void prepare() {}
}
