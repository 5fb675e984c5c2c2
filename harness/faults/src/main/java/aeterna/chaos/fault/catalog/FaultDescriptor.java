package aeterna.chaos.fault.catalog;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.spec.FaultForm;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Describes a fault to the command line, stack files and {@code chaos explore}. Implement it to combine or preset built-in faults, or
 * implement {@link CustomFault} for a new mechanism. List the class in {@code META-INF/services} under the name of this interface.
 */
@API(status = STABLE)
public interface FaultDescriptor extends Descriptor {
    /** Earlier names that are still accepted. */
    default List<String> aliases() {
        return List.of();
    }

    /** The evidence that the fault took effect, for listings. */
    String witness();

    /** The targets that it takes. */
    FaultForm targets();

    /** Whether its default targets must be pods with a persistent volume. */
    default boolean needsVolume() {
        return false;
    }

    /** The keys that stand beside its target. A fault with a required key runs only as an experiment. */
    default List<Key<?>> parameters() {
        return List.of();
    }

    /** What it does to its target; empty if {@code chaos explore} must not inject it. */
    default Optional<Effect> effect() {
        return Optional.empty();
    }

    /**
     * Creates the fault. This also runs while a stack file is validated, so it must not resolve the targets.
     *
     * @throws IllegalArgumentException if the arguments are invalid
     */
    Fault create(FaultArguments arguments);

    /** What a fault does to its target. */
    enum Effect {
        /** The target keeps running, so further faults can hit it. */
        IMPAIRS,
        /** The target stops until the fault is removed. */
        STOPS,
        /** The target is deleted. The fault has no duration. */
        KILLS
    }
}
