package aeterna.chaos.own;

import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Promise;
import java.time.Duration;
import java.util.List;

/**
 * A stack file's optional promises and its observation settings.
 *
 * @param promises total downtime, error rate, latency, and the safety checks that require evidence
 * @param waived the ids of the safety checks that are turned off
 * @param timeout how long to wait for the stack to recover
 * @param consistency the workloads that the promises about reads and registers need
 */
public record ServiceObjectives(
        List<Promise> promises,
        List<String> waived,
        JudgeSettings judging,
        Duration timeout,
        ConsistencySpec consistency) {
    /** The defaults. */
    public static final ServiceObjectives NONE = new ServiceObjectives(
            List.of(), List.of(), JudgeSettings.DEFAULT, Duration.ofMinutes(5), ConsistencySpec.NONE);

    public ServiceObjectives {
        promises = List.copyOf(promises);
        waived = List.copyOf(waived);
    }
}
