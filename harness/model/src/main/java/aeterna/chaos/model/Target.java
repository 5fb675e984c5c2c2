package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Selects the pods, nodes or zones that a fault hits, by role or location. Reports show its {@code toString}. */
@API(status = STABLE)
public interface Target {
    /**
     * Resolves the target to names, just before the injection.
     *
     * @param random the source of all random choices; the same seed on the same testbed gives the same result
     * @throws Problem if no pod has the role, or if several pods have a role that must be unique
     */
    BlastRadius resolve(RandomGenerator random);

    /** The minimum recovery time after the target fails in that way; empty if unknown. */
    @API(status = INTERNAL)
    default Optional<Floor> floor(FailureMode failureMode) {
        return Optional.empty();
    }
}
