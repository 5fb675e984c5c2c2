package aeterna.chaos.check.cluster;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Words;
import java.time.Duration;

/** Formats a moment relative to the fault injection. */
final class After {
    private After() {}

    /** Such as {@code 4.2 s after the fault}. */
    static String act(History history, long moment) {
        return Words.of(Duration.ofNanos(moment - history.injectedAt().orElse(moment))) + " after the fault";
    }
}
