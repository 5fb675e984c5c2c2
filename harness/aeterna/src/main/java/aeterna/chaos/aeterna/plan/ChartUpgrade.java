package aeterna.chaos.aeterna.plan;

import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.deploy.AeternaRelease;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import java.time.Duration;
import java.util.Optional;

/** Aeterna's upgrade from the reference's chart and image to the release's. Its scenario supplies the clients and the promises. */
record ChartUpgrade(AeternaRelease reference, AeternaRelease release) implements UpgradePlan {
    /** The scenario's time for redundancy. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Override
    public String experiment() {
        return "HelmUpgradeScenario.isServedThroughout";
    }

    @Override
    public boolean isScenario() {
        return true;
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.empty();
    }

    @Override
    public boolean deploys(String image) {
        return image.equals(RealFlavours.PREFIX + Api.ID);
    }

    /** The chart has a migration hook. */
    @Override
    public boolean runsTasks() {
        return true;
    }

    @Override
    public Optional<Observer> watchData(ComponentStack deployed) {
        return Optional.of(recorder -> {
            recorder.record(new RunEvent.NotTested(
                    deployed.settings().clock().nanos(), "locks were not examined in the built-in stack"));
            return () -> {};
        });
    }

    @Override
    public VersionStep step(ComponentStack deployed, ComponentStack next) {
        return reference.chart().changeTo(release.chart(), deployed.settings(), PATIENCE);
    }

    @Override
    public Optional<Experiment> experiment(Fault fault, ComponentStack deployed, ComponentStack next) {
        return Optional.empty();
    }
}
