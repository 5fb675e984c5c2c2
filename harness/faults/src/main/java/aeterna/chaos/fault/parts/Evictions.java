package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Evicts pods as a drain does, retrying while a PodDisruptionBudget refuses. {@code left} lists the remaining pods. */
public record Evictions(Testbed testbed, Supplier<List<PodStatus>> left) {
    /** The interval between eviction attempts. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private static final String TERMINATING = "still terminating";

    private static final String NO_EFFECT = "evicted, but not terminating yet";
    private static final String NO_ANSWER = "no response from the API server";

    /** Throws a {@link StuckFault} if a pod can never be evicted. Evicts nothing. */
    public void requirePossible() {
        try {
            left.get()
                    .forEach(pod -> requirePossible(
                            pod, testbed.cluster().dryRunEvict(pod.namespace(), pod.name(), pod.uid())));
        } catch (RuntimeException failed) {
            // If the dry run gets no response, the real evictions reveal any refusal.
            if (!unanswered(failed)) {
                throw failed;
            }
        }
    }

    private static void requirePossible(PodStatus pod, Eviction eviction) {
        if (eviction.answer() == Eviction.Decision.NEVER) {
            throw new StuckFault(pod.id() + " can never be evicted: " + eviction.why());
        }
    }

    /** Evicts until no pod is left or the deadline passes. {@code fault} is for messages. */
    public void carryOut(Object fault, Duration deadline, Timekeeper time) throws InterruptedException {
        var waiting = time.until(deadline, AGAIN, this::evictAll, Map::isEmpty);
        if (waiting.isEmpty()) {
            return;
        }
        var what = fault + " did not complete in " + Words.of(deadline) + ": " + why(waiting);
        // The stack is to blame only for a refusal, or for a pod that does not terminate.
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
            // The API server may time out while a whole zone is drained, so this is retried.
            waiting.put(NO_ANSWER, Words.withCause(failed));
        }
        return waiting;
    }

    private static boolean unanswered(Throwable failed) {
        return failed instanceof IOException || (failed.getCause() != null && unanswered(failed.getCause()));
    }

    private String evict(PodStatus pod) {
        var eviction = testbed.cluster().evict(pod.namespace(), pod.name(), pod.uid());
        requirePossible(pod, eviction);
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
