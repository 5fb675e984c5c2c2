package aeterna.chaos.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A component that may need client traffic or an administrator's action to become healthy again. */
public interface NeedsRepair {
    /**
     * Performs that action. It is called repeatedly while the stack is unhealthy and no clients run.
     *
     * @return a description of the repair, if it is worth reporting
     */
    Optional<String> repair();

    /** Repairs every component that supports it, and returns the descriptions. */
    static List<String> repairAll(List<Component> components) {
        var done = new ArrayList<String>();
        for (var component : components) {
            if (component instanceof NeedsRepair repairable) {
                try {
                    repairable.repair().ifPresent(what -> done.add(component.id() + ": " + what));
                } catch (RuntimeException notYet) {
                    // The health checks report the cause.
                }
            }
        }
        return done;
    }
}
