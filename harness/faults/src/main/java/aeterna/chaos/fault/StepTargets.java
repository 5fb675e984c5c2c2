package aeterna.chaos.fault;

import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.model.Problem;
import java.util.Set;

/** Resolves the targets of a schedule's steps during one run. */
@FunctionalInterface
public interface StepTargets {
    /**
     * Prepares a step against the cluster as it is now. Changes nothing.
     *
     * @throws aeterna.chaos.model.Problem if its target does not exist now
     */
    PreparedFault prepare(int index);

    /** The ids of the pods that a prepared step picked as a leader. */
    default Set<String> pickedLeader(int index) {
        return Set.of();
    }

    /** The ids of the Ready pods that have a role now. Throws a {@link Problem} if that is unknown, as during an election. */
    default Set<String> pods(TargetSpec role) {
        throw new Problem(
                "this schedule cannot find " + role.candidates(), "Remove 'after' and 'until' from its steps.");
    }
}
