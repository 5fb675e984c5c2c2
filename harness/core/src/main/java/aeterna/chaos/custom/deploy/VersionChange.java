package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.HeldRollout;
import aeterna.chaos.fault.change.ChangeScope;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.StartupScope;
import aeterna.chaos.stack.adapt.TestbedAdapter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Deploys a release over its reference, and the reference over the release, entry by entry of {@code deploy}. */
public final class VersionChange implements VersionStep {
    private final StackSettings settings;
    private final DeployedVersion reference;
    private final DeployedVersion release;
    private final ChangeWaits waits;
    private final UpgradeCommands commands;
    private final Map<String, Integer> revisions = new HashMap<>();

    /** @param patience how long a rollout may make no progress */
    VersionChange(StackSettings settings, DeployedVersion reference, DeployedVersion release, Duration patience) {
        this.settings = settings;
        this.reference = reference;
        this.release = release;
        var startup = new StartupScope(
                List.of(release.namespace()), Set.of(), release.manifests().haveOperators());
        waits = new ChangeWaits(settings, startup, patience);
        commands = new UpgradeCommands(reference, release);
    }

    /** The change between two versions of a custom stack, which have the images of the nodes. */
    public static VersionChange of(
            StackSettings settings,
            String namespace,
            CustomManifests reference,
            CustomManifests release,
            Duration patience) {
        return new VersionChange(
                settings,
                new DeployedVersion(namespace, reference, true),
                new DeployedVersion(namespace, release, true),
                patience);
    }

    private Cluster cluster() {
        return settings.testbed().cluster();
    }

    @Override
    public ChangeScope scope() {
        // A command or a chart's upgrade can create objects that no manifest shows.
        return new ChangeScope(
                Stream.concat(reference.ids(), release.ids())
                        .filter(id -> !id.namespace().equals(release.namespace()))
                        .distinct()
                        .toList(),
                List.of(release.namespace()));
    }

    /** A command that fails when it is repeated sets the stack up, and a pipeline would not run it for each release. */
    @Override
    public List<String> prepare() {
        new Inventory(settings.testbed(), release.namespace(), settings.clock())
                .markUpgraded(release.ids().toList());
        new TestbedAdapter(settings.testbed())
                .adaptTo(Stream.concat(reference.manifests().objects().stream(), release.manifests().objects().stream())
                        .toList());
        var installed = reference.ids().filter(id -> id.exists(cluster())).toList();
        for (var step : reference.manifests().steps()) {
            if (step instanceof SetupCommand command && commands.needsTrial(command)) {
                try {
                    run(command);
                } catch (Problem notRepeatable) {
                    commands.leaveOut(command);
                }
            } else if (step instanceof RenderedSource source) {
                recreateDeleted(source, installed);
            }
        }
        reference
                .charts()
                .forEach(chart -> chart.on(settings.testbed(), ChangeWaits.limit(chart))
                        .latest()
                        .ifPresent(revision -> revisions.put(DeployedVersion.releaseId(chart), revision.number())));
        return commands.leftOut();
    }

    /** A command may delete an object for a later entry to create, such as a StatefulSet whose immutable fields change. */
    private void recreateDeleted(RenderedSource source, List<ObjectId> installed) {
        var ids = source.objects().stream().map(source::id);
        if (ids.filter(installed::contains).allMatch(id -> id.exists(cluster()))) {
            return;
        }
        if (source.isChart()) {
            waits.untilReady(new ChartChange(waits, reference, reference, source).upgrade());
        } else {
            var none = new StaleObjects(settings.testbed(), reference, reference);
            new SourceSync(waits, reference, reference, source, none).apply();
            waits.untilReady(source);
        }
    }

    @Override
    public void forward(Runnable restartReaders) {
        deploy(reference, release, "upgrade", commands::runsInUpgrade, ChartChange::upgrade, restartReaders);
    }

    @Override
    public void back(Runnable restartReaders) {
        deploy(
                release,
                reference,
                "rollback",
                commands::runsInRollback,
                change -> change.rollBack(revisions.get(DeployedVersion.releaseId(change.chart()))),
                restartReaders);
    }

    /** @param event the name of the step in Helm's hooks */
    private void deploy(
            DeployedVersion from,
            DeployedVersion to,
            String event,
            Predicate<SetupCommand> runs,
            Function<ChartChange, RenderedSource> withHelm,
            Runnable restartReaders) {
        var stale = new StaleObjects(settings.testbed(), from, to);
        var deployed = new ArrayList<RenderedSource>();
        var steps = to.manifests().steps();
        for (var step : steps) {
            if (step instanceof SetupCommand command && runs.test(command)) {
                run(command);
            } else if (step instanceof RenderedSource source) {
                stale.before(source);
                source.createNamespace(cluster());
                var installed = source;
                if (source.isChart()) {
                    installed = withHelm.apply(new ChartChange(waits, from, to, source));
                } else {
                    new SourceSync(waits, from, to, source, stale).applyWithHooks(event);
                }
                deployed.add(installed);
                if (source.ordered() && source.blocksNext() && !step.equals(steps.getLast())) {
                    waits.untilReady(installed);
                }
            }
        }
        restartReaders.run();
        // Every source is polled, so that their rollouts advance side by side.
        waits.until(
                steps.get(0).place(),
                () -> deployed.stream().flatMap(source -> waits.rollOut(source).stream()).toList().stream()
                        .findFirst()
                        .or(() -> undeclaredRollout(from, to)));
        stale.whenReady();
        waits.until(steps.get(0).place(), this::stoppingPod);
        new UsedClaims(cluster(), to.namespace()).requireNoneDeleted();
    }

    /** The workloads of commands and operators. */
    private Optional<String> undeclaredRollout(DeployedVersion from, DeployedVersion to) {
        var declared = Stream.concat(from.manifests().controllers().stream(), to.manifests().controllers().stream())
                .toList();
        return cluster().rollouts(to.namespace()).stream()
                .filter(rollout -> !declared.contains(rollout.name()))
                .flatMap(rollout -> new HeldRollout(
                                cluster(),
                                new ObjectId("apps/v1", rollout.kind(), to.namespace(), rollout.name()),
                                Optional.empty())
                                .advance()
                                .or(() -> rollout.complete() ? Optional.empty() : Optional.of(rollout.toString()))
                                .stream())
                .findFirst();
    }

    /** A rollout counts as complete while its last old pod still runs. */
    private Optional<String> stoppingPod() {
        return cluster().pods(release.namespace(), Map.of()).stream()
                .filter(PodStatus::terminating)
                .findFirst()
                .map(pod -> pod.name() + " is terminating");
    }

    private void run(SetupCommand command) {
        command.run(settings.testbed(), release.namespace(), ChangeWaits.limit(command), line -> {});
    }
}
