package aeterna.chaos.release;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.UpgradeFaults;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.ResolvedVersion;
import aeterna.chaos.session.StackUnderTest;
import aeterna.chaos.session.StackVersions;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.adapt.Adaptations;
import aeterna.chaos.stack.images.TestbedImages;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.Scenario;
import aeterna.chaos.trials.StackVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The upgrade from the installed reference to the release, and its control.
 *
 * @param rebuilt the keys of the release's images that must run
 * @param declared the scenario whose fault is replaced, if the plan has no experiment of its own
 * @param unproven receives each part of the upgrade that turns out not to run
 */
public record UpgradeScenarios(
        UpgradePlan plan,
        UpgradeMode mode,
        Set<String> rebuilt,
        StackUnderTest tested,
        StackVersions versions,
        Scenario declared,
        Consumer<String> unproven,
        Progress progress,
        Timekeeper time) {

    public void upgrade(Runner runner) throws Throwable {
        var release = versions.measured(StackVersion.RELEASE);
        var images = new StepImages(versions.measured(StackVersion.REFERENCE), release);
        var next = release.on(tested.testbed(), time);
        var step = images.around(
                plan.step(tested.stack(), next),
                new TestbedImages(tested.testbed(), next.namespace(), time, Progress.none())::retag);
        var ofReference = assumptions().toList();
        try {
            step.prepare()
                    .forEach(command -> unproven.accept("the command `"
                            + command.strip().lines().findFirst().orElse("")
                            + "` in the upgrade, because it loads data or fails when it is repeated. Give its entry"
                            + " once: true if it is set-up, or once: false if it must run for each release"));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before the upgrade", "Run the command again.", stopped);
        }
        reportNewAssumptions(ofReference, release);
        seed();
        var data = plan.watchData(tested.stack());
        Observer expectedBuilds = recorder -> {
            recorder.record(images.expected(plan, rebuilt, time.nanos()));
            return () -> {};
        };
        run(
                mode == UpgradeMode.FORWARD_ONLY ? UpgradeFaults.forwardOnly(step) : UpgradeFaults.andBack(step),
                next,
                runner.changing(experiment -> {
                    var watched = experiment.alsoWatchedBy(expectedBuilds);
                    return data.map(watched::alsoWatchedBy).orElse(watched);
                }));
    }

    private void seed() {
        try {
            plan.seed(tested.stack(), progress);
        } catch (Problem failed) {
            throw tested.setup().mask().of(failed);
        }
    }

    /** The testbed also supplies a misspelled class or label, with which production could not schedule the release. */
    private void reportNewAssumptions(List<String> ofReference, ResolvedVersion release) {
        var productionHas =
                release.request().own().map(own -> own.file().productionHas()).orElse(List.of());
        assumptions()
                .filter(name -> !ofReference.contains(name) && !productionHas.contains(name))
                .forEach(
                        name -> unproven.accept(
                                "whether production has '" + name + "', which the testbed supplied"
                                        + " and the reference did not need. If it does, list it under 'productionHas' in the stack file"));
    }

    private Stream<String> assumptions() {
        return Adaptations.of(tested.testbed().cluster()).assumptions();
    }

    /** Restarts the workloads that the upgrade replaced. */
    public Scenario control(List<ReleaseEvent.ReplacedWorkload> workloads) {
        var restart = UpgradeFaults.restart(workloads.stream()
                .map(workload -> Selection.anyOf("a pod of " + workload.name(), () -> pods(workload)))
                .toList());
        return runner -> {
            seed();
            run(restart, tested.stack(), runner);
        };
    }

    private List<PodStatus> pods(ReleaseEvent.ReplacedWorkload workload) {
        return new Selection(tested.testbed().cluster(), workload.namespace(), Map.of())
                .alive().stream()
                        .filter(pod -> pod.controller().equals(workload.name())
                                && pod.controllerKind().equals(workload.kind()))
                        .toList();
    }

    private void run(Fault fault, ComponentStack next, Runner runner) throws Throwable {
        var injecting = runner.changing(experiment -> fault instanceof HeldFault held
                ? experiment.inject(held.untilServed())
                : experiment.inject((OneShotFault) fault));
        var own = plan.experiment(fault, tested.stack(), next);
        if (own.isPresent()) {
            injecting.run(own.get());
        } else {
            declared.run(injecting);
        }
    }
}
