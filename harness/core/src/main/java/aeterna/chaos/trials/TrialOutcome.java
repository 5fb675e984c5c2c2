package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * How a trial ended.
 *
 * @param attempts empty if an error prevented them
 * @param failure what its scenario threw in the last attempt
 */
public record TrialOutcome(PlannedTrial trial, List<History> attempts, Duration took, Optional<Throwable> failure) {
    public void rethrow() {
        failure.ifPresent(ExceptionUtils::rethrow);
    }
}
