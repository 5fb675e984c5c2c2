package aeterna.chaos.floor;

import aeterna.chaos.model.FailureMode;
import java.util.Optional;

/** How one part of a stack recovers, by its own timers and those of Kubernetes. */
public interface Formula {
    /** Whose recovery it is: kind and name of the object that configures it, such as {@code Cluster/aeterna-postgres}. */
    String object();

    /** The recovery from losing the pod that leads; any pod, where none does. */
    RecoveryTime after(FailureMode failureMode);

    /** The recovery from losing a pod that does not lead. */
    default RecoveryTime afterAnother(FailureMode failureMode) {
        return after(failureMode);
    }

    /** A wait that the formula leaves out. If there is one, the recovery time is unknown and the formula is only a lower bound. */
    default Optional<String> unknownTimer() {
        return Optional.empty();
    }
}
