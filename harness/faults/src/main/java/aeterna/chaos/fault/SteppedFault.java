package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.model.Hold;
import java.util.List;

/** A fault that consists of timed steps. The runner prepares, injects and removes each step by itself. */
public interface SteppedFault extends HeldFault {
    /** The steps, in the order of their times. */
    List<StepSpec> steps();

    /** The planned time from the start to the last injection or removal, and at least a second. */
    Hold hold();

    /** One step's fault in words. */
    String describe(StepSpec step);

    /** Finds the steps' targets during one run. */
    StepTargets targets(Testbed testbed, long seed);

    /** Whether only safety promises are judged. The run then has no baseline, and skips a step that cannot be injected. */
    default boolean safetyOnly() {
        return false;
    }
}
