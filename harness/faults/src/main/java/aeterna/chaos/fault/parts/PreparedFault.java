package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;
import java.util.function.Consumer;

/** A fault whose target is resolved and that is ready to be injected. */
public interface PreparedFault {
    /** The blast radius and all rollback steps. The runner syncs them to the journal before the injection. */
    Injected planned();

    /** The witness that verifies the fault through another channel than the injection. It remembers the state before the fault. */
    Witness witness();

    /**
     * Injects the fault. This may be interrupted or fail midway, so the steps of {@link #planned()} must undo any part of it.
     *
     * @param time the clock for all waits
     */
    void inject(Timekeeper time) throws Exception;

    /**
     * As {@link #inject(Timekeeper)}, for a caller that measures the recovery from each of several injections.
     *
     * @param again gets what each injection except the first does, just before it
     */
    default void inject(Timekeeper time, Consumer<Injected> again) throws Exception {
        inject(time);
    }

    /**
     * Reapplies the fault where the target can undo it, such as by freeing disk space. The runner calls it before each check of the
     * witness while the fault is in place. The steps of {@link #planned()} must undo this too.
     */
    default void reapply() throws Exception {}
}
