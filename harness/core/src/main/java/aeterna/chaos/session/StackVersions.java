package aeterna.chaos.session;

import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.WantedStack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.commons.lang3.ObjectUtils;

/**
 * Switches the testbed between the release, the reference of {@code --against}, and the release with a fix of {@code --try-fix}.
 * Each version is installed from scratch: it must inherit no data, and a fix may change immutable fields.
 */
public final class StackVersions {
    /** The limit of deleting a namespace. */
    private static final Duration REMOVAL = Duration.ofMinutes(2);

    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(90);

    private final VersionInstaller installer;
    private final Optional<ComparedVersions> compared;
    private final GracefulEnd end;
    private final Timekeeper time;
    private final Progress progress;
    private final Consumer<String> warn;
    private ResolvedVersion release;
    private Optional<ResolvedVersion> patched = Optional.empty();
    private List<String> refusals = List.of();
    private StackVersion deployed = StackVersion.RELEASE;

    /** Present from the first patch until the release is restored. */
    private Optional<Journal.JournalLine.Announced> rollback = Optional.empty();

    /** The testbed on which the versions take turns. */
    interface VersionInstaller {
        /** Null before the first installation. */
        Testbed testbed();

        Journal journal();

        /** The version that was installed last, or the release before any was. */
        ResolvedVersion selected();

        /** Returns the reason if the testbed is lost. */
        Optional<Problem> repair(boolean justDeployed);

        /** Finds or creates the testbed, clears it, and installs that version, or else the release. */
        void begin(Optional<ResolvedVersion> version, Consumer<Testbed> clearing);

        /** Returns when that version is steady. */
        void install(ResolvedVersion version);
    }

    /**
     * A release and its reference.
     *
     * @param blame attributes a problem to the reference
     * @param beforeUpgrade runs while the testbed has no stack, if the reference is installed for an upgrade
     */
    public record ComparedVersions(
            ResolvedVersion release, ResolvedVersion reference, UnaryOperator<Problem> blame, Runnable beforeUpgrade) {}

    public StackVersions(
            VersionInstaller installer,
            Optional<ComparedVersions> compared,
            GracefulEnd end,
            Timekeeper time,
            Progress progress,
            Consumer<String> warn) {
        this.installer = installer;
        this.compared = compared;
        this.end = end;
        this.time = time;
        this.progress = progress;
        this.warn = warn;
        release = compared.map(ComparedVersions::release).orElse(null);
    }

    /** Resolved at its first use, because the images of a partial stack depend on what the testbed already runs. */
    public ResolvedVersion release() {
        if (release == null) {
            release = installer.selected();
        }
        return release;
    }

    /** That version, with the fix that is being tried. */
    public ResolvedVersion measured(StackVersion version) {
        return version == StackVersion.RELEASE
                ? patched.orElseGet(this::release)
                : compared.orElseThrow().reference();
    }

    public StackVersion deployed() {
        return deployed;
    }

    /** Why the API server refused the last fix as an update of the objects before it. */
    public List<String> refusals() {
        return refusals;
    }

    /**
     * Returns when that stack is steady. A fix is installed even if only an upgrade needs it, to show that it starts at all.
     *
     * @param deploying the time that the release's deployments have taken
     */
    public void install(WantedStack wanted, Supplier<Duration> deploying) {
        patched = Optional.empty();
        if (!wanted.patches().isEmpty()) {
            installPatched(wanted.patches(), deploying.get());
            if (wanted.version() == StackVersion.RELEASE) {
                return;
            }
        }
        deployed = wanted.version();
        Consumer<Testbed> clearing = testbed -> compared.ifPresent(both -> {
            removeBoth(testbed);
            if (wanted.isNew()) {
                both.beforeUpgrade().run();
            }
        });
        if (installer.testbed() == null) {
            blaming(() -> installer.begin(compared.map(both -> measured(deployed)), clearing));
            return;
        }
        repairNodes();
        end.runInterruptibly(() -> {
            clearing.accept(installer.testbed());
            blaming(() -> installer.install(measured(deployed)));
        });
    }

    private void blaming(Runnable install) {
        try {
            install.run();
        } catch (Problem unsteady) {
            throw deployed == StackVersion.RELEASE || installer.testbed() == null
                    ? unsteady
                    : compared.orElseThrow().blame().apply(unsteady);
        }
    }

    private void removeBoth(Testbed testbed) {
        release.removal().togetherWith(compared.orElseThrow().reference().removal(), testbed, time, progress);
    }

    /** A stack that takes much longer to start with a patch than without it will not start. */
    private void installPatched(List<ObjectPatch> patches, Duration deploying) {
        var request = release().request();
        var usual = ObjectUtils.max(
                LEAST_PATIENCE,
                deploying.multipliedBy(2),
                request.own().orElseThrow().file().promises().redundancyTime());
        var version = release.patched(patches, ObjectUtils.min(usual, request.steadyWithin()));
        var testbed = installer.testbed();
        refusals = version.refusedAsUpdateOf(release, testbed.cluster());
        progress.report("Deploying the stack with a fix");
        repairNodes();
        if (rollback.isEmpty()) {
            end.refuseWhenEnding();
            end.allowCleanUp(REMOVAL.plus(request.steadyWithin()));
            var undo = List.<Undo>of(new Undo.RemovePatchedStack(release.plan().namespace()));
            rollback = Optional.of(installer
                    .journal()
                    .announceLasting(testbed.name(), "the stack with the fix of --try-fix, by removing it", undo));
        }
        patched = Optional.of(version);
        end.runInterruptibly(() -> replaceBy(version));
    }

    /** Replaces a patched stack, if there is one, by the release. No signal interrupts this. A failure leaves the journal open. */
    public void removePatches() {
        if (rollback.isEmpty()) {
            return;
        }
        var entry = rollback.get();
        rollback = Optional.empty();
        progress.report("Restoring the stack without the fix");
        try {
            replaceBy(release);
            installer.journal().heal(entry, Healer.through(installer.testbed()));
        } catch (RuntimeException failed) {
            warn.accept("the stack was not restored after --try-fix: " + Words.of(failed)
                    + ". Run `./chaos up` to deploy it.");
        }
    }

    /**
     * Removes the reference if it is deployed, because a later run would deploy the release over its objects and data. No run does that
     * to a stack that was upgraded.
     */
    public void removeReference() {
        try {
            if (deployed == StackVersion.REFERENCE
                    && !new Inventory(
                                    installer.testbed(),
                                    measured(deployed).plan().namespace(),
                                    time)
                            .isUpgraded()) {
                removeBoth(installer.testbed());
            }
        } catch (RuntimeException failed) {
            warn.accept("the reference is still deployed: " + Words.of(failed) + ". Remove it with ./chaos down");
        }
    }

    private void replaceBy(ResolvedVersion version) {
        deployed = StackVersion.RELEASE;
        installer.selected().removal().from(installer.testbed(), time, progress);
        installer.install(version);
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
            end.interruptibly(() -> installer.repair(false)).ifPresent(lost -> {
                throw lost;
            });
        }
    }
}
