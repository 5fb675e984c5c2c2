package aeterna.chaos.custom.plan;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.JudgeSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Estimates how long an experiment on a custom stack takes if it is HELD. */
public final class ExperimentTime {
    /** The health checks, the return of the pods and the read-back. */
    private static final Duration OVERHEAD = Duration.ofSeconds(20);

    /** The period over which an error rate is judged at the default request rate. */
    private static final Duration ERROR_PERIOD = Duration.ofSeconds(30);

    private ExperimentTime() {}

    /** The clients are observed for at least the promised recovery time after the injection, and again after the removal. */
    public static Duration of(Hold hold, Duration recoveryTime, boolean errorRate, JudgeSettings judging) {
        var observation =
                Collections.max(List.of(recoveryTime, judging.quiet(), errorRate ? ERROR_PERIOD : Duration.ZERO));
        var inPlace = hold.kind() == Hold.Kind.UNTIL_SERVED
                ? Collections.max(List.of(hold.minimum(), observation))
                : hold.minimum();
        return judging.baseline().plus(inPlace).plus(observation).plus(OVERHEAD);
    }
}
