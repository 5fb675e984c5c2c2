package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.change.ChangeAction;
import aeterna.chaos.fault.change.PreparedChange;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** A change to the stack, which stays until the runner rolls it back. */
record ChangeFault(String words, Duration timeout, BiFunction<Testbed, RandomGenerator, ChangeAction> action)
        implements HeldFault {
    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.CHANGES);
    }

    @Override
    public Duration injectionTime(Testbed testbed) {
        return timeout;
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        return new PreparedChange(testbed.cluster(), action.apply(testbed, random), Tag.draw(random));
    }

    @Override
    public String toString() {
        return words;
    }
}
