package aeterna.chaos.wiring;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.console.Console;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.session.GracefulEnd;
import aeterna.chaos.wiring.session.VersionRemoval;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces a session's stack with one that has a fix, and restores it. Each is installed from scratch, because a fix may change immutable
 * fields, and the failure may have destroyed what the stack's Jobs set up.
 */
final class PatchedStack implements FixTrials.Patchable {
    /** The limit of deleting a namespace. */
    private static final Duration REMOVAL = Duration.ofMinutes(2);

    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(90);

    private final StackUnderTest tested;
    private final Duration patience;
    private final StackRequest wanted;
    private final StackPlan original;
    private final GracefulEnd end;
    private final Timekeeper time;
    private final Progress progress;
    private List<ObjectPatch> deployed = List.of();
    private Optional<Journal.JournalLine.Announced> announced = Optional.empty();

    /** The user's own version must be deployed. */
    PatchedStack(
            StackUnderTest tested,
            StackRequest wanted,
            TimeSpent spent,
            GracefulEnd end,
            Timekeeper time,
            Progress progress) {
        this.tested = tested;
        this.wanted = wanted;
        this.end = end;
        this.time = time;
        this.progress = progress;
        original = tested.setup().plan();
        // A stack that takes much longer to start with a patch than without it will not start.
        var usual = Collections.max(List.of(
                LEAST_PATIENCE,
                spent.activities().getOrDefault(Activity.DEPLOY, Duration.ZERO).multipliedBy(2),
                wanted.own().orElseThrow().file().promises().redundancyTime()));
        patience = Collections.min(List.of(usual, wanted.steadyWithin()));
    }

    @Override
    public List<String> refusals(List<ObjectPatch> patches) {
        var setup = tested.setup();
        var unchanged = setup.objects().stream().map(Yaml::document).collect(Collectors.toSet());
        return original.patched(patches).contents(wanted.profile(), setup.images()).objects().stream()
                .filter(object -> !unchanged.contains(object.document()))
                .flatMap(object -> setup
                        .testbed()
                        .cluster()
                        .dryRunErrors(KubeObjects.inNamespace(object, original.namespace())
                                .document())
                        .stream()
                        // Such a conflict is with a field that Helm owns, and would remove.
                        .filter(refusal -> !refusal.said().matches("(?s).*(more than 1|cannot be both set).*"))
                        .map(refusal -> "Server-side apply cannot update " + KubeObjects.title(object)
                                + ": " + refusal.field() + ": " + Words.sentence(refusal.said())
                                + " Use kubectl replace once, or recreate the object."))
                .toList();
    }

    @Override
    public void deploy(List<ObjectPatch> patches) {
        if (patches.equals(deployed)) {
            repair(false);
            return;
        }
        var plan = original.patched(patches);
        var testbed = tested.setup().testbed();
        progress.report("Deploying the stack with a fix");
        // A namespace is not deleted until its nodes respond. The old stack itself need not be steady.
        if (!testbed.cluster().nodes().stream().allMatch(NodeStatus::ready)) {
            repair(false);
        }
        if (announced.isEmpty()) {
            end.refuseWhenEnding();
            end.allowCleanUp(REMOVAL.plus(wanted.steadyWithin()));
            announced = Optional.of(tested.journal()
                    .announceLasting(
                            testbed.name(),
                            "the stack with the fix of --try-fix, by removing it",
                            List.of(new Undo.RemovePatchedStack(original.namespace()))));
        }
        deployed = List.of();
        end.interruptibly(() -> replaceBy(plan, patience));
        deployed = patches;
        repair(true);
    }

    private void repair(boolean justDeployed) {
        end.interruptibly(() -> tested.repair(justDeployed)).ifPresent(lost -> {
            throw lost;
        });
    }

    private ComponentStack replaceBy(StackPlan plan, Duration limit) {
        var setup = tested.setup();
        var contents = setup.plan().contents(wanted.profile(), setup.images());
        new VersionRemoval(plan.namespace(), contents.outside(plan.namespace())).from(setup.testbed(), time, progress);
        setup.select(wanted.within(limit), plan, setup.images());
        return tested.install();
    }

    /** Deploys the user's own version again, unless it is deployed. No signal interrupts this. A failure leaves the journal open. */
    void restore(Console console) {
        if (announced.isEmpty()) {
            return;
        }
        var entry = announced.get();
        announced = Optional.empty();
        deployed = List.of();
        progress.report("Restoring the stack without the fix");
        try {
            replaceBy(original, wanted.steadyWithin());
            tested.journal().heal(entry, Healer.through(tested.setup().testbed()));
        } catch (RuntimeException failed) {
            console.err()
                    .println("chaos: warning: the stack was not restored after --try-fix: " + Words.of(failed)
                            + ". Run `./chaos up` to deploy it.");
        }
    }
}
