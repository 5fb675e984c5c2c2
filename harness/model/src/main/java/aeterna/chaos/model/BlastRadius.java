package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The pods, nodes and zones that a fault hits.
 *
 * @param pods as {@code namespace/name}
 * @param nodes node names
 * @param zones zone names
 */
@API(status = STABLE)
public record BlastRadius(SortedSet<String> pods, SortedSet<String> nodes, SortedSet<String> zones) {
    public BlastRadius {
        pods = Collections.unmodifiableSortedSet(new TreeSet<>(pods));
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        zones = Collections.unmodifiableSortedSet(new TreeSet<>(zones));
    }

    /** The union of both blast radii. */
    public BlastRadius and(BlastRadius other) {
        return of(union(pods, other.pods), union(nodes, other.nodes), union(zones, other.zones));
    }

    private static List<String> union(Collection<String> one, Collection<String> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }

    public static BlastRadius none() {
        return of(List.of(), List.of(), List.of());
    }

    /** The blast radius of these pods ({@code namespace/name}), nodes and zones. */
    public static BlastRadius of(Collection<String> pods, Collection<String> nodes, Collection<String> zones) {
        return new BlastRadius(new TreeSet<>(pods), new TreeSet<>(nodes), new TreeSet<>(zones));
    }
}
