package aeterna.chaos.stack;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Entrance;
import java.util.List;

/**
 * One part of a stack as it runs. What else it can do it says by the abilities that it implements: {@link HasSteadyChecks},
 * {@link HasRoles}, {@link HasPlacement}, {@link NeedsSetup}, {@link NeedsHelp}, {@link KeepsWrites}, {@link HasFlaws},
 * {@link HasWaits}, {@link HasEvidence}, {@link HasMetrics}, {@link ReachedFromZones}. Thread-safe.
 */
@SuppressWarnings("deprecation") // Released programs call the inherited methods.
public interface Component extends FirstReleaseComponent {
    /** Its id everywhere, such as {@code postgres}. */
    String id();

    /** The Deployments and StatefulSets that must be rolled out. */
    List<String> controllers();

    /** The ways in that must be open, and that workloads may take. */
    List<Endpoint> endpoints();

    /** @deprecated is called {@link #controllers} */
    @Deprecated
    default List<String> workloads() {
        return controllers();
    }

    /** @deprecated is called {@link #endpoints} */
    @Deprecated
    default List<Entrance> entrances() {
        return List.copyOf(endpoints());
    }
}
