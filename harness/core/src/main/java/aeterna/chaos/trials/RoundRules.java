package aeterna.chaos.trials;

import aeterna.chaos.gate.GatePolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How many trials a gated run may spend.
 *
 * @param fixed the number of trials of each experiment, if there is no trial budget
 * @param trialBudget how long each experiment may add trials while the gate is in doubt
 *
 */
public record RoundRules(GatePolicy policy, int fixed, Optional<Duration> trialBudget, boolean repeatVoid) {

    boolean sequential() {
        return trialBudget.isPresent();
    }

    /** The order alternates, so that a host that gets slower or faster affects both versions alike. */
    List<StackVersion> versions(int round) {
        if (policy.reference().isEmpty()) {
            return List.of(StackVersion.RELEASE);
        }
        return round % 2 == 1
                ? List.of(StackVersion.RELEASE, StackVersion.REFERENCE)
                : List.of(StackVersion.REFERENCE, StackVersion.RELEASE);
    }
}
