package aeterna.chaos.stack;

import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A deployment in steps. */
public interface Installation {
    /** Describes the current deployment, as "the deployment …", if it must be removed instead of updated. */
    Optional<String> outdated(Inventory inventory);

    /**
     * Carries out the steps. Those that run only once are skipped if the inventory has them.
     *
     * @param timeout the default limit for each step
     */
    void install(Inventory inventory, Progress progress, Duration timeout);

    /** The pods of all steps. */
    StartupScope scope();

    /** Checks what the pods in the stack's namespace do not show, such as an operator or the status of its resources. */
    Optional<SteadyCheck> ready();

    /** How many pods must be Ready, for the workloads that have unready standbys. */
    default Map<String, Integer> leastReady() {
        return Map.of();
    }
}
