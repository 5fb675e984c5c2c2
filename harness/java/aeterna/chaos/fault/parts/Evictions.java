package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Eviction;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Pods evicted as a drain does it: what a disruption budget forbids for now is asked for again.
 *
 * @param left those that are still to go, as they are now
 */
public record Evictions(Testbed testbed, Supplier<List<PodStatus>> left) {
    /** Between two attempts to evict a pod that may not go yet, as kubectl waits. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private static final String TERMINATING = "still terminating";

    private static final String NO_EFFECT = "evicted, but not terminating yet";
    private static final String NO_ANSWER = "no response from the API server";

    /** Throws a {@link StuckFault} for what could never end, without evicting any pod. */
    public void demandPossible() {
        try {
            left.get()
                    .forEach(pod ->
                            demandPossible(pod, testbed.cluster().wouldEvict(pod.namespace(), pod.name(), pod.uid())));
        } catch (RuntimeException failed) {
            // Without an answer the evictions themselves will tell.
            if (!unanswered(failed)) {
                throw failed;
            }
        }
    }

    private static void demandPossible(PodStatus pod, Eviction eviction) {
        if (eviction.answer() == Eviction.Decision.NEVER) {
            throw new StuckFault(pod.id() + " can never be evicted: " + eviction.why());
        }
    }

    /**
     * Returns when none is left.
     *
     * @param fault in whose name
     * @param deadline when to give up
     */
    public void carryOut(Object fault, Duration deadline, Timekeeper time) throws InterruptedException {
        var waiting = time.until(deadline, AGAIN, this::evictAll, Map::isEmpty);
        if (waiting.isEmpty()) {
            return;
        }
        var what = fault + " did not complete in " + Words.of(deadline) + ": " + why(waiting);
        // Only a refusal or a pod that does not end is the stack's doing.
        if (waiting.entrySet().stream()
                .anyMatch(
                        one -> one.getKey().equals(NO_ANSWER) || one.getValue().equals(NO_EFFECT))) {
            throw new Problem(what, "Check that the API server responds and processes evictions.");
        }
        throw new StuckFault(what);
    }

    /** Asks once more for the eviction of all that are left, and returns what each still waits for. */
    private Map<String, String> evictAll() {
        var waiting = new TreeMap<String, String>();
        try {
            for (var pod : left.get()) {
                waiting.put(pod.id(), pod.terminating() ? TERMINATING : evict(pod));
            }
        } catch (RuntimeException failed) {
            if (!unanswered(failed)) {
                throw failed;
            }
            // An API server may be short of time while a whole zone moves: it is asked again, as a budget is.
            waiting.put(NO_ANSWER, Words.withCause(failed));
        }
        return waiting;
    }

    private static boolean unanswered(Throwable failed) {
        return failed instanceof IOException || (failed.getCause() != null && unanswered(failed.getCause()));
    }

    private String evict(PodStatus pod) {
        var eviction = testbed.cluster().evict(pod.namespace(), pod.name(), pod.uid());
        demandPossible(pod, eviction);
        return eviction.answer() == Eviction.Decision.NOT_NOW ? eviction.why() : NO_EFFECT;
    }

    private static String why(Map<String, String> waiting) {
        var refused = waiting.entrySet().stream()
                .filter(one -> !one.getValue().equals(TERMINATING))
                .map(one -> one.getKey() + ": " + one.getValue())
                .toList();
        return refused.isEmpty()
                ? BlastRadiusCheck.some(waiting.keySet()) + " " + TERMINATING
                : String.join("; ", refused);
    }
}
