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
 * Asks the operator and each instance why PostgreSQL does not serve, and weighs their answers against each other.
 *
 * @param pods the instances
 * @param asSuperuser what the instance of that name answers to that statement
 */
record PostgresDiagnosis(
        CloudNativePg cloudNativePg,
        PostgresOperator operator,
        Selection pods,
        LostInstances lostInstances,
        BinaryOperator<String> asSuperuser) {
    /** Whether that instance lets nobody else log in. */
    boolean isOutOfConnections(String pod) {
        return waits(pod).stream().anyMatch(PostgresWaits::isOutOfConnections);
    }

    /**
     * Tells each answer as it comes: an instance that hangs gives none.
     *
     * @param ready the names of the instances that are Ready
     */
    void tell(Set<String> ready, Consumer<Wait> told) {
        var failover = cloudNativePg.waits(ready, !operator.ready().isEmpty());
        failover.forEach(told);
        operator.lastError().map(Wait::circumstance).ifPresent(told);
        // While nobody may lead, nothing that an instance waits for is what keeps the clients away.
        var leaderless = failover.stream().anyMatch(Wait::isCause);
        Consumer<Wait> ofInstance =
                wait -> told.accept(leaderless && wait.isCause() ? Wait.symptom(wait.what()) : wait);
        pods.pods().stream()
                .filter(pod -> !pod.terminating())
                .sorted(Comparator.comparing(pod -> !pod.ready()))
                .forEach(pod -> waits(pod.name()).forEach(ofInstance));
        lostInstances
                .ahead()
                .map(
                        pod -> Wait.cause(
                                pod.name()
                                        + " has replayed more of the old timeline than the new primary, so it cannot replicate from it"))
                .ifPresent(ofInstance);
    }

    private List<Wait> waits(String pod) {
        try {
            return PostgresWaits.read(pod, asSuperuser.apply(pod, PostgresWaits.QUESTION));
        } catch (Problem silent) {
            return List.of(PostgresWaits.unanswered(pod, Words.of(silent)));
        }
    }
}
