package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;
import java.util.function.Consumer;

/** A prepared fault with several injections. {@code upkeep} reapplies it while it is in place. */
public record PreparedActs(Injected planned, Witness witness, SerialActs acts, PreparedAct.Act upkeep)
        implements PreparedFault {
    /** The injections, in order. */
    @FunctionalInterface
    public interface SerialActs {
        /** Calls {@code again} just before each injection except the first. */
        void go(Timekeeper time, Consumer<Injected> again) throws Exception;
    }

    @Override
    public void inject(Timekeeper time) throws Exception {
        inject(time, next -> {});
    }

    @Override
    public void inject(Timekeeper time, Consumer<Injected> again) throws Exception {
        acts.go(time, again);
    }

    @Override
    public void reapply() throws Exception {
        upkeep.go();
    }
}
