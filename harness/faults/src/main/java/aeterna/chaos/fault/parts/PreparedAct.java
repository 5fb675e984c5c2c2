package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;

/** A prepared fault with one injection. {@code again} reapplies it while it is in place. */
public record PreparedAct(Injected planned, Witness witness, TimedAct act, Act again) implements PreparedFault {
    public PreparedAct(Injected planned, Witness witness, Act act) {
        this(planned, witness, act, () -> {});
    }

    public PreparedAct(Injected planned, Witness witness, Act act, Act again) {
        this(planned, witness, time -> act.go(), again);
    }

    public PreparedAct(Injected planned, Witness witness, TimedAct act) {
        this(planned, witness, act, () -> {});
    }

    /** An injection. */
    @FunctionalInterface
    public interface Act {
        void go() throws Exception;
    }

    /** An injection that waits. */
    @FunctionalInterface
    public interface TimedAct {
        void go(Timekeeper time) throws Exception;
    }

    @Override
    public void inject(Timekeeper time) throws Exception {
        act.go(time);
    }

    @Override
    public void reapply() throws Exception {
        again.go();
    }
}
