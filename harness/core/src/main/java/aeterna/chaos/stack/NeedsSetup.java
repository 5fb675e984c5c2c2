package aeterna.chaos.stack;

import aeterna.chaos.model.Problem;
import java.util.Optional;

/** A component that needs setup after its manifests are applied. */
public interface NeedsSetup {
    /**
     * Performs the setup once the pods are Ready. Idempotent.
     *
     * @throws aeterna.chaos.model.Problem while it is not done
     */
    void settle(Profile profile);

    /** Why waiting for the steady state is pointless, once that is known. */
    default Optional<Problem> refusal() {
        return Optional.empty();
    }
}
