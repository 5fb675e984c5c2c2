package aeterna.chaos.plan;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.StackFile;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** How a release is deployed over its reference. */
public interface UpgradePlan {
    /** The name that selects the upgrade of a custom stack. */
    String NAME = StackFile.UPGRADE;

    /** The experiment's name in histories. */
    String experiment();

    /** Why these versions cannot be upgraded in place; it continues a sentence after "because". */
    Optional<String> obstacle();

    /** Builds or pulls the images that only the upgrade runs, such as those of its hooks. */
    default Collection<Image> furtherImages(Progress progress) {
        return List.of();
    }

    /** Whether the upgrade runs something that the manifests do not show. */
    boolean runsTasks();

    /** The step from the reference, which is deployed, to the release. */
    VersionStep step(ComponentStack reference, ComponentStack release);

    /** The experiment of the upgrade or of its control; empty if a scenario has it, whose fault is then replaced. */
    Optional<Experiment> experiment(Fault fault, ComponentStack reference, ComponentStack release);
}
