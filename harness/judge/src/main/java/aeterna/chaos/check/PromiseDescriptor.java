package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Descriptor;
import aeterna.chaos.extension.ValueType;
import org.apiguardian.api.API;

/**
 * A key under {@code promises} in stack files and experiments. To add one, list its class in
 * {@code META-INF/services/aeterna.chaos.check.PromiseDescriptor}.
 *
 * @param <T> the parsed value of the key
 */
@API(status = STABLE)
public interface PromiseDescriptor<T> extends Descriptor {
    /** The type of the key's value. */
    ValueType<T> type();

    /** A typical value, as one line of YAML. If it names a client, the name is {@code app}. */
    String example();

    /** Adds the promises that the value stands for. Throw a {@code Problem} to reject the value. */
    void declare(T value, PromiseContext context);

    /** Whether it depends on the clients of a stack file. An experiment on a built-in stack then cannot set it. */
    default boolean needsDeclaredClients() {
        return false;
    }

    /** Where the key can be set. */
    @API(status = INTERNAL)
    default PromiseScope scope() {
        return PromiseScope.OPTIONAL;
    }

    /** Where a key can be set. An experiment can override any key of its file. */
    @API(status = INTERNAL)
    enum PromiseScope {
        /** Every stack file sets it. */
        REQUIRED,
        /** An experiment can lift it with {@code none}. */
        OPTIONAL,
        /** It is checked even if it is not set, so {@code none} does not apply. */
        IMPLICIT,
        /** It depends on the fault, so only an experiment can set it. */
        EXPERIMENT
    }
}
