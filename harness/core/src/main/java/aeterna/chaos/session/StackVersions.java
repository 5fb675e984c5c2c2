package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.session.parts.VersionRemoval;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Switches the testbed between the release, the reference of {@code --against}, and the release with a fix of {@code --try-fix}.
 * Each version is installed from scratch: it must inherit no data, and a fix may change immutable fields.
 */
public final class StackVersions {
    /** The limit of deleting a namespace. */
    private static final Duration REMOVAL = Duration.ofMinutes(2);

    private final VersionInstaller installer;
    private final GracefulEnd end;
    private final Timekeeper time;
    private final Progress progress;
    private final Consumer<String> warn;
    private ResolvedVersion release;
    private ResolvedVersion reference;
    private UnaryOperator<Problem> blameReference;
    private StackVersion deployed = StackVersion.RELEASE;

    /** Empty unless a patched stack is deployed and steady. */
    private List<ObjectPatch> patches = List.of();

    /** Present from the first patch until the release is restored. */
    private Optional<Journal.JournalLine.Announced> rollback = Optional.empty();

    /** The testbed on which the versions take turns. */
    interface VersionInstaller {
        Testbed testbed();

        Journal journal();

        /** The version that was installed last, or the release before any was. */
        ResolvedVersion selected();

        /** Returns the reason if the testbed is lost. */
        Optional<Problem> repair(boolean justDeployed);

        /** Returns when that version is steady. */
        ComponentStack install(ResolvedVersion version);
    }

    public StackVersions(
            VersionInstaller installer, GracefulEnd end, Timekeeper time, Progress progress, Consumer<String> warn) {
        this.installer = installer;
        this.end = end;
        this.time = time;
        this.progress = progress;
        this.warn = warn;
    }

    /** Resolved at its first use, because the images of a partial stack depend on what the testbed already runs. */
    public ResolvedVersion release() {
        if (release == null) {
            release = installer.selected();
        }
        return release;
    }

    /** Sets both versions, and how a problem is attributed to the reference. */
    public void compare(ResolvedVersion ofRelease, ResolvedVersion version, UnaryOperator<Problem> blame) {
        release = ofRelease;
        reference = version;
        blameReference = blame;
    }

    ResolvedVersion reference() {
        return reference;
    }

    /** Makes the first deployment that of the reference. */
    void beginWithReference(TestbedSetup setup, Runnable firstDeployment) {
        deployed = StackVersion.REFERENCE;
        setup.select(reference);
        try {
            firstDeployment.run();
        } catch (Problem unsteady) {
            throw setup.testbed() == null ? unsteady : blameReference.apply(unsteady);
        }
    }

    StackVersion deployed() {
        return deployed;
    }

    /** Removes both the release and the reference. */
    public void removeBoth(Testbed testbed) {
        var one = release.removal();
        var other = reference.removal();
        if (one.namespace().equals(other.namespace())) {
            var outside = Stream.concat(one.outside().stream(), other.outside().stream());
            new VersionRemoval(one.namespace(), outside.toList()).from(testbed, time, progress);
        } else {
            one.from(testbed, time, progress);
            other.from(testbed, time, progress);
        }
        one.requireNoneLeftFor(other, testbed);
        other.requireNoneLeftFor(one, testbed);
    }

    /** Replaces the release by the reference, or the reverse. */
    void deploy(StackVersion version) {
        deploy(version, () -> {});
    }

    /** @param between runs while the testbed has no stack */
    void deploy(StackVersion version, Runnable between) {
        deployed = version;
        patches = List.of();
        repairNodes();
        end.interruptibly(() -> {
            removeBoth(installer.testbed());
            between.run();
            try {
                return installer.install(version == StackVersion.RELEASE ? release : reference);
            } catch (Problem unsteady) {
                throw version == StackVersion.RELEASE ? unsteady : blameReference.apply(unsteady);
            }
        });
    }

    /** Returns when the release is steady with these patches, and with no others. */
    void deployPatched(List<ObjectPatch> wanted, Duration steadyWithin) {
        if (wanted.equals(patches)) {
            repair(false);
            return;
        }
        var patched = release().patched(wanted, steadyWithin);
        var testbed = installer.testbed();
        progress.report("Deploying the stack with a fix");
        repairNodes();
        if (rollback.isEmpty()) {
            end.refuseWhenEnding();
            end.allowCleanUp(REMOVAL.plus(release.request().steadyWithin()));
            rollback = Optional.of(installer
                    .journal()
                    .announceLasting(
                            testbed.name(),
                            "the stack with the fix of --try-fix, by removing it",
                            List.of(new Undo.RemovePatchedStack(release.plan().namespace()))));
        }
        patches = List.of();
        deployed = StackVersion.RELEASE;
        end.interruptibly(() -> replaceBy(patched));
        patches = wanted;
        repair(true);
    }

    /** Replaces a patched stack, if there is one, by the release. No signal interrupts this. A failure leaves the journal open. */
    public void removePatches() {
        if (rollback.isEmpty()) {
            return;
        }
        var entry = rollback.get();
        rollback = Optional.empty();
        patches = List.of();
        deployed = StackVersion.RELEASE;
        progress.report("Restoring the stack without the fix");
        try {
            replaceBy(release);
            installer.journal().heal(entry, Healer.through(installer.testbed()));
        } catch (RuntimeException failed) {
            warn.accept("the stack was not restored after --try-fix: " + Words.of(failed)
                    + ". Run `./chaos up` to deploy it.");
        }
    }

    /** Removes the reference if it is deployed, because a later run would deploy the release over its objects and data. */
    public void removeReference() {
        try {
            if (deployed == StackVersion.REFERENCE) {
                removeBoth(installer.testbed());
            }
        } catch (RuntimeException failed) {
            warn.accept("the reference is still deployed: " + Words.of(failed) + ". Remove it with ./chaos down");
        }
    }

    private ComponentStack replaceBy(ResolvedVersion version) {
        installer.selected().removal().from(installer.testbed(), time, progress);
        return installer.install(version);
    }

    /** The old stack need not be steady to be deleted, but its nodes must respond. */
    private void repairNodes() {
        boolean ready;
        try {
            ready = installer.testbed().cluster().nodes().stream().allMatch(NodeStatus::ready);
        } catch (RuntimeException unreachable) {
            ready = false;
        }
        if (!ready) {
            repair(false);
        }
    }

    private void repair(boolean justDeployed) {
        end.interruptibly(() -> installer.repair(justDeployed)).ifPresent(lost -> {
            throw lost;
        });
    }
}
