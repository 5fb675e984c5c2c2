package aeterna.chaos.stack;

import aeterna.chaos.cluster.state.DisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A component whose pods have roles, such as primary and replica. */
public interface HasRoles {
    /** The current role of each pod by name. Pods without a role are omitted. */
    Map<String, String> roles();

    /** As {@link #roles}, split into parallel queries so that a hung pod does not delay the others. */
    default List<Callable<Map<String, String>>> rolesApart() {
        return List.of(this::roles);
    }

    /** Empty for a component without roles. */
    static Map<String, String> of(Component component) {
        return component instanceof HasRoles leading ? leading.roles() : Map.of();
    }

    /** Whether a switchover lets a drain proceed although this PDB allows no eviction. */
    default boolean handsOver(DisruptionBudget budget) {
        return false;
    }
}
