package aeterna.chaos.stack;

import aeterna.chaos.model.SteadyCheck;
import java.util.List;

/** A component that is whole only when more holds than that its pods are Ready. */
public interface HasSteadyChecks {
    /** What must hold, configured by that profile; each look takes well under a second. */
    List<SteadyCheck> steady(Profile profile);

    /** What a deployment or a repair waits for. A scenario that needs the rest of {@link #steady} waits for it itself. */
    default List<SteadyCheck> usable(Profile profile) {
        return steady(profile);
    }
}
