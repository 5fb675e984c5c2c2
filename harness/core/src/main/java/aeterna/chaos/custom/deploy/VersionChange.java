package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fault.change.ChangeScope;
import aeterna.chaos.fault.change.ChangeSource;
import aeterna.chaos.fault.change.HelmRelease;
import aeterna.chaos.fault.change.HelmUpgrade;
import aeterna.chaos.fault.change.ReleaseChange;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.StartupScope;
import aeterna.chaos.stack.StepWait;
import aeterna.chaos.stack.adapt.TestbedAdapter;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Deploys a release over its reference, and the reference over the release, entry by entry of {@code deploy}. */
public final class VersionChange implements VersionStep {
    /** No tool deletes these unless it is told to, and a rollback could not bring their contents back. */
    private static final Set<String> NEVER_PRUNED =
            Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition");

    /** The limit of a hook or a command whose entry has no {@code timeout}. */
    private static final Duration TASK_LIMIT = Duration.ofMinutes(5);

    private final StackSettings settings;
    private final DeployedVersion reference;
    private final DeployedVersion release;
    private final Duration patience;
    private final Map<String, Integer> revisions = new HashMap<>();
    private final Set<String> setUpOnce = new LinkedHashSet<>();

    /** @param patience how long a rollout may make no progress */
    VersionChange(StackSettings settings, DeployedVersion reference, DeployedVersion release, Duration patience) {
        this.settings = settings;
        this.reference = reference;
        this.release = release;
        this.patience = patience;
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
    public List<String> prepare() throws InterruptedException {
        new Inventory(settings.testbed(), release.namespace(), settings.clock())
                .markUpgraded(release.ids().toList());
        new TestbedAdapter(settings.testbed())
                .adaptTo(Stream.concat(reference.manifests().objects().stream(), release.manifests().objects().stream())
                        .toList());
        var installed = reference.ids().filter(id -> id.exists(cluster())).toList();
        for (var step : reference.manifests().steps()) {
            if (step instanceof SetupCommand command) {
                try {
                    run(command);
                } catch (Problem notRepeatable) {
                    setUpOnce.add(command.place().text());
                }
            } else if (step instanceof RenderedSource source) {
                recreateDeleted(source, installed);
            }
        }
        reference
                .charts()
                .forEach(chart -> helm(chart)
                        .latest()
                        .ifPresent(revision -> revisions.put(DeployedVersion.releaseId(chart), revision.number())));
        return List.copyOf(setUpOnce);
    }

    /** A command may delete an object for a later entry to create, such as a StatefulSet whose immutable fields change. */
    private void recreateDeleted(RenderedSource source, List<ObjectId> installed) throws InterruptedException {
        var ids = source.objects().stream().map(source::id);
        if (ids.filter(installed::contains).anyMatch(id -> !id.exists(cluster()))) {
            var deployed =
                    source.isChart() ? chart(source, chart -> upgrade(chart, reference)) : apply(source, reference);
            await(source.place(), new SourceReadiness(cluster(), deployed)::resources);
        }
    }

    @Override
    public void forward(Runnable restartReaders) throws InterruptedException {
        deploy(reference, release, this::upgrade, restartReaders);
    }

    @Override
    public void back(Runnable restartReaders) throws InterruptedException {
        deploy(release, reference, this::rollBack, restartReaders);
    }

    private void deploy(
            DeployedVersion from, DeployedVersion to, Consumer<RenderedSource> withHelm, Runnable restartReaders)
            throws InterruptedException {
        var deployed = new ArrayList<RenderedSource>();
        var steps = to.manifests().steps();
        for (var step : steps) {
            if (step instanceof SetupCommand command
                    && !setUpOnce.contains(command.place().text())) {
                run(command);
            } else if (step instanceof RenderedSource source) {
                var installed = source.isChart() ? chart(source, withHelm) : apply(source, to);
                deployed.add(installed);
                if (source.ordered() && !step.equals(steps.get(steps.size() - 1))) {
                    await(source.place(), new SourceReadiness(cluster(), installed)::beforeNext);
                }
            }
        }
        restartReaders.run();
        Supplier<Optional<String>> pending = () -> deployed.stream()
                .flatMap(source -> new SourceReadiness(cluster(), source).resources().stream())
                .findFirst()
                .or(() -> undeclaredRollout(from, to));
        await(steps.get(0).place(), pending);
        // Last, as a careful pipeline does: the old objects serve until the new ones can.
        prune(from, to);
        await(steps.get(0).place(), this::stoppingPod);
        new UsedClaims(cluster(), to.namespace()).requireNoneDeleted();
    }

    private RenderedSource apply(RenderedSource source, DeployedVersion version) throws InterruptedException {
        apply(source, source.definitions(), version);
        await(source.place(), new SourceReadiness(cluster(), source)::definitions);
        var applied = new ArrayList<Yaml>();
        for (var stage : ArgoHooks.stages(source.resources())) {
            await(source.place(), new SourceReadiness(cluster(), source.with(applied))::resources);
            apply(source, stage, version);
            applied.addAll(stage);
        }
        return source;
    }

    /** As {@code kubectl apply} does, this leaves a finished Job alone, and is refused for a changed one. */
    private void apply(RenderedSource source, List<Yaml> objects, DeployedVersion version) throws InterruptedException {
        var prepared = new LinkedHashMap<ObjectId, Yaml>();
        objects.stream()
                .filter(object -> !source.id(object).equals(ObjectId.ofNamespace(version.namespace())))
                // Helm would not run an installation's hook again.
                .filter(HelmHooks::isUpgraded)
                .forEach(object -> prepared.put(source.id(object), version.prepared(source, object)));
        var tasks = objects.stream()
                .filter(object -> RenderedSource.isTask(object) && prepared.containsKey(source.id(object)))
                .toList();
        for (var task : tasks) {
            if (ArgoHooks.isHook(task) || HelmHooks.isAnyHook(task)) {
                cluster().objects().delete(source.id(task));
                await(
                        task,
                        () -> Optional.of(source.id(task))
                                .filter(id -> id.exists(cluster()))
                                .map(id -> id + ": being deleted"));
            }
        }
        var change = new ReleaseChange(
                cluster(),
                new ChangeSource(version.namespace(), Path.of(""), Map.of(), prepared, Optional.empty()),
                limit(source));
        change.prepare();
        change.perform(settings.clock());
        for (var task : tasks) {
            if (source.awaits(task)) {
                new StepWait(
                                settings,
                                startup(),
                                task,
                                limit(source),
                                Progress.none().begin("", Duration.ZERO))
                        .until(new RunningTask(cluster(), task, source.id(task))::pending);
            }
        }
    }

    private RenderedSource chart(RenderedSource chart, Consumer<RenderedSource> withHelm) {
        var waiting = new StepWait(
                settings,
                startup(),
                chart.place(),
                limit(chart),
                Progress.none().begin("", Duration.ZERO));
        ChartInstaller.run(() -> withHelm.accept(chart), List.of(), chart, waiting, settings.clock());
        return chart.with(helm(chart).objects(chart.place()));
    }

    private void upgrade(RenderedSource chart) {
        if (revisions.containsKey(DeployedVersion.releaseId(chart))) {
            upgrade(chart, release);
        } else {
            helm(chart).install(release.helmChart(chart));
        }
    }

    private void upgrade(RenderedSource chart, DeployedVersion to) {
        HelmUpgrade.of(helm(chart), to.helmChart(chart), chart.objects(), chart.place())
                .perform(settings.clock());
    }

    private void rollBack(RenderedSource chart) {
        if (release.hasRelease(chart)) {
            HelmUpgrade.rollBack(helm(chart), revisions.get(DeployedVersion.releaseId(chart)));
        } else {
            helm(chart).install(reference.helmChart(chart));
        }
    }

    private void prune(DeployedVersion from, DeployedVersion to) {
        from.charts()
                .filter(chart -> !to.hasRelease(chart))
                .forEach(chart -> helm(chart).uninstall());
        var wanted = to.ids().toList();
        from.appliedIds()
                .filter(id ->
                        !NEVER_PRUNED.contains(id.kind()) && wanted.stream().noneMatch(id::isSameAs))
                .forEach(cluster().objects()::delete);
    }

    /** The workloads of commands and operators. */
    private Optional<String> undeclaredRollout(DeployedVersion from, DeployedVersion to) {
        var declared = Stream.concat(from.manifests().controllers().stream(), to.manifests().controllers().stream())
                .toList();
        return cluster().rollouts(to.namespace()).stream()
                .filter(rollout -> !declared.contains(rollout.name()) && !rollout.complete())
                .findFirst()
                .map(Rollout::toString);
    }

    /** A rollout counts as complete while its last old pod still runs. */
    private Optional<String> stoppingPod() {
        return cluster().pods(release.namespace(), Map.of()).stream()
                .filter(PodStatus::terminating)
                .findFirst()
                .map(pod -> pod.name() + " is terminating");
    }

    private void run(SetupCommand command) {
        command.run(settings.testbed(), release.namespace(), limit(command), line -> {});
    }

    private HelmRelease helm(RenderedSource chart) {
        return chart.on(settings.testbed(), limit(chart));
    }

    private static Duration limit(RenderedStep step) {
        return step.timeout().orElse(TASK_LIMIT);
    }

    private StartupScope startup() {
        return new StartupScope(
                List.of(release.namespace()), Set.of(), release.manifests().haveOperators());
    }

    /** Waits for as long as what is pending keeps changing, because a rollout of many pods takes longer than any one of them may. */
    private void await(Yaml place, Supplier<Optional<String>> pending) {
        var clock = settings.clock();
        var seen = new HashMap<String, Long>();
        new StepWait(
                        settings,
                        startup(),
                        place,
                        TASK_LIMIT.multipliedBy(2),
                        Progress.none().begin("", Duration.ZERO))
                .until(() -> {
                    var still = pending.get();
                    still.ifPresent(what -> seen.putIfAbsent(what, clock.nanos()));
                    if (still.isPresent()
                            && clock.since(Collections.max(seen.values())).compareTo(patience) > 0) {
                        throw new Problem(
                                "no progress for " + Words.of(patience) + ": " + still.get(),
                                "Check why its pods are not Ready.");
                    }
                    return still;
                });
    }
}
