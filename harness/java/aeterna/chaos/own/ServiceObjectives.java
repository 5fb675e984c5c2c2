package aeterna.chaos.own;

import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Promise;
import java.time.Duration;
import java.util.List;

/**
 * What a stack file promises beyond recovery, redundancy and no data loss, and how its experiments are observed.
 *
 * @param promises total downtime, error rate, latency, and the safety checks that it demands evidence for
 * @param waived the ids of the safety checks that it turns off
 * @param timeout when to give up waiting for the stack
 */
public record ServiceObjectives(List<Promise> promises, List<String> waived, JudgeSettings judging, Duration timeout) {
    /** Those of a file that states none. */
    public static final ServiceObjectives NONE =
            new ServiceObjectives(List.of(), List.of(), JudgeSettings.DEFAULT, Duration.ofMinutes(5));

    public ServiceObjectives {
        promises = List.copyOf(promises);
        waived = List.copyOf(waived);
    }
}
