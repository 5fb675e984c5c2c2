package aeterna.chaos.stack;

import aeterna.chaos.cluster.DisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A component whose pods have roles, such as primary and replica. */
@SuppressWarnings("deprecation") // Overrides the defaults that components inherit.
public interface HasRoles extends FirstReleaseComponent {
    /** What each of its pods is at this moment, by the pod's name; those of no special role are left out. */
    @Override
    Map<String, String> roles();

    /** The same in parts that are asked side by side, where a silent pod would delay what the others say. */
    @Override
    default List<Callable<Map<String, String>>> rolesApart() {
        return List.of(this::roles);
    }

    /** The roles of any component's pods; none where it knows of none. */
    static Map<String, String> of(Component component) {
        return component instanceof HasRoles leading ? leading.roles() : Map.of();
    }

    /** Whether the pod under a budget that allows no eviction hands its role over, and so lets its node be drained. */
    default boolean handsOver(DisruptionBudget budget) {
        return false;
    }
}
