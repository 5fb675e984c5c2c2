package aeterna.chaos.plan;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Progress;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import java.util.Optional;

/** How a release is deployed over its reference. */
public interface UpgradePlan {
    /** The name that selects the upgrade of a custom stack. */
    String NAME = StackFile.UPGRADE;

    /** The experiment's name in histories. */
    String experiment();

    /** Whether a Java scenario of that name has its clients and promises. Otherwise it is a part of every gate. */
    default boolean isScenario() {
        return false;
    }

    /** Why these versions cannot be upgraded in place; it continues a sentence after "because". */
    Optional<String> obstacle();

    /** What the user has left out of the upgrade, one line each. */
    default List<String> leftOut() {
        return List.of();
    }

    /** Whether a step deploys the image with that key, which is one of either version. */
    boolean deploys(String image);

    /** Whether its commands read only the files that they name. */
    default boolean commandsReadNoCode() {
        return false;
    }

    /** Whether the upgrade runs something that the manifests do not show. */
    boolean runsTasks();

    /** Loads the old data into the installed reference, unless it has them already. */
    default void seed(ComponentStack reference, Progress progress) {}

    /** Prepares the reference's databases, and returns what watches them during both steps. */
    default Optional<Observer> watchData(ComponentStack reference) {
        return Optional.empty();
    }

    /** The step from the reference, which is deployed, to the release. */
    VersionStep step(ComponentStack reference, ComponentStack release);

    /** The experiment of the upgrade or of its control; empty if a scenario has it, whose fault is then replaced. */
    Optional<Experiment> experiment(Fault fault, ComponentStack reference, ComponentStack release);
}
