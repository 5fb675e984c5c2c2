package aeterna.chaos.extension;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A fault, client protocol or promise that a stack file can name. Implementations must be stateless. */
@API(status = STABLE)
public interface Descriptor {
    /** Its key in a stack file: a lowercase letter, then letters, digits and hyphens. */
    String name();

    /** A sentence or two for listings, the JSON Schema and the reference. Backticks mark code. */
    String description();
}
