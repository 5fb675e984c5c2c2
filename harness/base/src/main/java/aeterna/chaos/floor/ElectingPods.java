package aeterna.chaos.floor;

import aeterna.chaos.model.FailureMode;
import java.util.Optional;

/**
 * Pods that elect a leader with timers that no formula models. Kubernetes' timers are still a lower bound, but the recovery time is
 * unknown.
 *
 * @param pods the recovery without the election
 * @param system what holds the election, such as {@code etcd}
 */
record ElectingPods(Formula pods, String system) implements Formula {

    @Override
    public String object() {
        return pods.object();
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return pods.after(failureMode);
    }

    @Override
    public Optional<String> unknownTimer() {
        return Optional.of("the leader election of " + system + ", which is not modelled");
    }
}
