package aeterna.chaos.aeterna.plan;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.catalog.ChangeFaults;
import aeterna.chaos.model.Problem;
import org.apiguardian.api.API;

/** The fault that upgrades a release of Aeterna. */
@API(status = STABLE)
public final class ReleaseUpgrade {
    private ReleaseUpgrade() {}

    /**
     * Runs {@code helm upgrade} with a new pod annotation, so that the migration hook runs and every pod is replaced. Removing the fault
     * runs {@code helm rollback}. It is not applicable without a chart.
     */
    public static HeldFault of(AeternaStack stack) {
        return ChangeFaults.helmUpgrade(
                "upgrade Aeterna with Helm",
                (testbed, hookTimeout) -> StackSources.of(stack.settings())
                        .release()
                        .orElseThrow(() -> new Problem("no chart of Aeterna is installed", "Add --chart PATH."))
                        .chart()
                        .upgrade(testbed, hookTimeout, "aeterna.podAnnotations.chaos-upgrade=upgraded"));
    }
}
