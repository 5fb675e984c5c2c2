package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;

/** A fault whose target is resolved, a moment before the act. */
public interface PreparedFault {
    /** Who will be hit and every step back, complete before anything is touched: it is fsynced first. */
    Injected planned();

    /** Who will see it land, by another channel than the act's own; remembers how things were before. */
    Witness witness();

    /**
     * The act. It may be interrupted, and may fail half done: {@link #planned()} undoes any part of it.
     *
     * @param time what it waits by
     */
    void inject(Timekeeper time) throws Exception;

    /**
     * The same for a caller that measures the recovery from each of several acts.
     *
     * @param again runs just before each act but the first
     */
    default void inject(Timekeeper time, Runnable again) throws Exception {
        inject(time);
    }

    /**
     * Does again what the victim undoes by itself while the fault is to stay, such as freeing what was filled; every second or
     * so, each time before the witness looks. Most faults have nothing to do. {@link #planned()} undoes this as well.
     */
    default void keepUp() throws Exception {}
}
