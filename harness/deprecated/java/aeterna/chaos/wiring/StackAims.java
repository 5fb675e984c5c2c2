package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.plan.AeternaFaults;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.FaultKind;

/**
 * The targets in Aeterna's stack.
 *
 * @deprecated use {@link AeternaFaults#aims}
 */
@Deprecated
public final class StackAims {
    private StackAims() {}

    /** See {@link AeternaFaults#aims}. */
    public static FaultKind.Aims of(Testbed testbed, AeternaStack stack) {
        return AeternaFaults.aims(testbed, stack);
    }
}
