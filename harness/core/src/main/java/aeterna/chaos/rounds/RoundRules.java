package aeterna.chaos.rounds;

import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.ReferenceTrials;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How many trials a gated run may spend.
 *
 * @param fixed the number of trials of each experiment, if there is no trial budget
 * @param trialBudget how long each experiment may add trials while the gate is in doubt
 * @param budget the time for the whole run; empty for no limit
 */
public record RoundRules(
        GatePolicy policy, int fixed, Optional<Duration> trialBudget, Optional<Duration> budget, boolean repeatVoid) {
    /** The same rules, with experiments that run on the release alone. */
    public RoundRules withUnpaired(Set<String> experiments) {
        var paired = policy.reference()
                .map(trials -> policy.against(
                        new ReferenceTrials(trials.name(), trials.histories(), trials.upgrade(), experiments)));
        return new RoundRules(paired.orElse(policy), fixed, trialBudget, budget, repeatVoid);
    }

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
