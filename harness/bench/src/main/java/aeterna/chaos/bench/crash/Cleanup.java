package aeterna.chaos.bench.crash;

import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * How the residue of a killed process went away.
 *
 * @param took the time from the kill until no residue was seen any more, or until the timeout
 * @param seen the last residue before the first clean inspection
 * @param late the last residue after the first clean inspection
 * @param left the residue at the timeout
 */
record Cleanup(Duration took, List<String> seen, List<String> late, List<String> left) {
    /** The target time for the rollback. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    /** Longer than the target, so that a miss is measured. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The interval while there is residue. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** The interval while there is none. Operations that were in flight at the kill take effect within this time. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    /**
     * Inspects the testbed at least until the limit, because residue can follow a clean inspection. For example, Kubernetes taints a node
     * whose lease expired during the rollback, and removes the taint after the node's next status update.
     *
     * @param killed the value of {@link Timekeeper#nanos()} at the kill
     */
    static Cleanup observe(Supplier<List<String>> residue, Timekeeper time, long killed) throws InterruptedException {
        List<String> seen = List.of();
        List<String> late = List.of();
        var took = Duration.ZERO;
        var wasClean = false;
        var isClean = false;
        while (true) {
            var found = residue.get();
            var now = time.since(killed);
            if (found.isEmpty()) {
                if (!isClean) {
                    took = now;
                } else if (now.compareTo(LIMIT) >= 0) {
                    return new Cleanup(took, seen, late, found);
                }
                wasClean = true;
            } else {
                if (wasClean) {
                    late = found;
                } else {
                    seen = found;
                }
                if (now.compareTo(TIMEOUT) >= 0) {
                    return new Cleanup(now, seen, late, found);
                }
            }
            isClean = found.isEmpty();
            time.pause(isClean ? QUIET : INTERVAL);
        }
    }

    boolean metTarget() {
        return took.compareTo(LIMIT) <= 0;
    }
}
