package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A node's wall clock is wrong, which no testbed can do: a run with it says so and is VOID.
 *
 * @deprecated containers share the host's clock
 */
@Deprecated
public final class SkewClock implements HeldFault {
    private final Target target;
    private final Duration ahead;

    private SkewClock(Target target, Duration ahead) {
        this.target = target;
        this.ahead = ahead;
    }

    /**
     * That node's clock.
     *
     * @param ahead by how much it is fast; negative for slow, not zero
     * @throws IllegalArgumentException when it is zero
     */
    public static SkewClock of(Target target, Duration ahead) {
        if (ahead.isZero()) {
            throw new IllegalArgumentException("the clock offset must not be zero");
        }
        return new SkewClock(target, ahead);
    }

    @Override
    public Set<Capability> requires() {
        return Set.of();
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        throw new Problem(
                "not applicable: nodes share the host's clock, so one node's clock cannot be skewed",
                "Remove this experiment.");
    }

    @Override
    public String toString() {
        return "set the clock of " + target + " " + Words.of(ahead.abs()) + (ahead.isNegative() ? " back" : " ahead");
    }
}
