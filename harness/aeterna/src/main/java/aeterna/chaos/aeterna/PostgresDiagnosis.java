package aeterna.chaos.aeterna;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Wait;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.Selection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Queries the operator and each instance for the cause of an outage, and ranks their responses.
 *
 * @param asSuperuser runs a statement on the named instance
 */
record PostgresDiagnosis(
        CloudNativePg cloudNativePg,
        PostgresOperator operator,
        Selection pods,
        LostInstances lostInstances,
        BinaryOperator<String> asSuperuser) {
    /** Whether the instance has exhausted its connections. */
    boolean isOutOfConnections(String pod) {
        return waits(pod).stream().anyMatch(PostgresWaits::isOutOfConnections);
    }

    /**
     * Reports each response as it arrives, because an instance may hang.
     *
     * @param ready the names of the instances that are Ready
     */
    void reportWaits(Set<String> ready, Consumer<Wait> listener) {
        var failover = cloudNativePg.waits(ready, !operator.ready().isEmpty());
        failover.forEach(listener);
        operator.lastError().map(Wait::circumstance).ifPresent(listener);
        // Without a primary, an instance's waits are symptoms and not the cause.
        var leaderless = failover.stream().anyMatch(Wait::isCause);
        Consumer<Wait> ofInstance =
                wait -> listener.accept(leaderless && wait.isCause() ? Wait.symptom(wait.what()) : wait);
        pods.pods().stream()
                .filter(pod -> !pod.terminating())
                .sorted(Comparator.comparing(pod -> !pod.ready()))
                .forEach(pod -> waits(pod.name()).forEach(ofInstance));
        var diverged = " has replayed more of the old timeline than the new primary, so it cannot replicate from it";
        lostInstances.ahead().map(pod -> Wait.cause(pod.name() + diverged)).ifPresent(ofInstance);
    }

    private List<Wait> waits(String pod) {
        try {
            return PostgresWaits.read(pod, asSuperuser.apply(pod, PostgresWaits.QUESTION));
        } catch (Problem silent) {
            return List.of(PostgresWaits.unanswered(pod, Words.of(silent)));
        }
    }
}
