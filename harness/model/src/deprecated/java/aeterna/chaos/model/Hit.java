package aeterna.chaos.model;

import java.util.Collection;
import java.util.SortedSet;

/**
 * The pods, nodes and zones that a target resolves to.
 *
 * @deprecated use {@link BlastRadius}
 */
@Deprecated
public interface Hit {
    /** As {@code namespace/name}. */
    SortedSet<String> pods();

    SortedSet<String> nodes();

    SortedSet<String> zones();

    static BlastRadius none() {
        return BlastRadius.none();
    }

    static BlastRadius of(Collection<String> pods, Collection<String> nodes, Collection<String> zones) {
        return BlastRadius.of(pods, nodes, zones);
    }
}
