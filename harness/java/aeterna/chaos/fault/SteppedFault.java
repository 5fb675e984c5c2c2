package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.spec.StepSpec;
import java.util.List;

/** A fault that consists of timed steps. The runner prepares, injects and removes each step by itself. */
public interface SteppedFault extends HeldFault {
    /** The steps, in the order of their times. */
    List<StepSpec> steps();

    /** One step's fault in words. */
    String describe(StepSpec step);

    /** Finds the steps' targets during one run. */
    StepTargets targets(Testbed testbed, long seed);
}
