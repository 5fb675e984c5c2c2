package aeterna.chaos.stack;

import aeterna.chaos.model.Progress;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;

/** A deployment in ordered steps, which takes the place of applying all manifests at once. */
public interface Installation {
    /** A checksum of the steps that run only once. A deployment with another checksum is removed instead of updated. */
    String fingerprint();

    /**
     * Carries out the steps. Those that run only once are skipped if the inventory has them.
     *
     * @param timeout the default limit for each step
     */
    void install(Inventory inventory, Progress progress, Duration timeout);

    /** Checks what the pods in the stack's namespace do not show, such as an operator or the status of its resources. */
    SteadyCheck ready();
}
