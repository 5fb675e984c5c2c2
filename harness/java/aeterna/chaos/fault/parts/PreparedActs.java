package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;

/**
 * A prepared fault that acts several times.
 *
 * @param upkeep what is done again from time to time while the fault is in place
 */
public record PreparedActs(Injected planned, Witness witness, SerialActs acts, PreparedAct.Act upkeep)
        implements PreparedFault {
    /** All acts, in order. */
    @FunctionalInterface
    public interface SerialActs {
        /** Acts, and runs {@code again} just before each act but the first. */
        void go(Timekeeper time, Runnable again) throws Exception;
    }

    @Override
    public void inject(Timekeeper time) throws Exception {
        inject(time, () -> {});
    }

    @Override
    public void inject(Timekeeper time, Runnable again) throws Exception {
        acts.go(time, again);
    }

    @Override
    public void keepUp() throws Exception {
        upkeep.go();
    }
}
