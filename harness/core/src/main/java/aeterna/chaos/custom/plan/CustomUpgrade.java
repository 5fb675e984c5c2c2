package aeterna.chaos.custom.plan;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.LocalBuilds;
import aeterna.chaos.custom.deploy.SetupCommand;
import aeterna.chaos.custom.deploy.VersionChange;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.StackFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The upgrade of a custom stack, under the reference's clients and with the release's promises. */
final class CustomUpgrade implements UpgradePlan {
    private final CustomPlan reference;
    private final CustomPlan release;
    private final LocalBuilds builds;
    private CustomManifests hooks;

    CustomUpgrade(CustomPlan reference, CustomPlan release, LocalBuilds builds) {
        this.reference = reference;
        this.release = release;
        this.builds = builds;
    }

    @Override
    public String experiment() {
        return release.file().name() + "." + NAME;
    }

    @Override
    public Optional<String> obstacle() {
        return differing("names", StackFile::name)
                .or(() -> differing("namespaces", StackFile::namespace))
                .or(this::otherClients)
                .or(this::keptPods);
    }

    private Optional<String> differing(String what, Function<StackFile, String> value) {
        var before = value.apply(reference.file());
        var now = value.apply(release.file());
        return Optional.of("the stacks have different " + what + ": " + before + " and " + now)
                .filter(any -> !before.equals(now));
    }

    /** One set of clients runs throughout. Their rates and limits may differ, because those say nothing about the stack. */
    private Optional<String> otherClients() {
        var before = clients(reference.file());
        var now = clients(release.file());
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), now.get(name)))
                .findFirst()
                .map(name -> "the client " + name + " is not the same in both stack files");
    }

    private static Map<String, Object> clients(StackFile file) {
        var clients = new TreeMap<String, Object>();
        file.clients().forEach(client -> {
            var settings = new TreeMap<>(client.arguments().written());
            settings.keySet().removeAll(Set.of("every", "deadline", "latencyLimit"));
            clients.put(client.name(), List.of(client.address(), settings, client.tls()));
        });
        file.userWork()
                .clients()
                .forEach(client -> clients.put(client.name(), client.container().image()));
        return clients;
    }

    /** Its old pods would keep running, so the upgrade would pass without a pod of the release. */
    private Optional<String> keptPods() {
        return release.manifests().objects().stream()
                .filter(object -> ObjectId.WORKLOAD_KINDS.contains(KubeObjects.kind(object)))
                .filter(workload -> !PodTemplates.replacesItsPods(workload))
                .findFirst()
                .map(workload -> KubeObjects.title(workload)
                        + " does not replace its pods by itself: it is paused, or its update strategy is OnDelete"
                        + " or has a partition");
    }

    private CustomManifests hooks() {
        if (hooks == null) {
            hooks = release.manifests().upgradeHooks();
        }
        return hooks;
    }

    @Override
    public Collection<Image> furtherImages(Progress progress) {
        var installed = release.manifests().images();
        var others = hooks().objects().stream()
                .filter(hook -> !installed.containsAll(new CustomManifests(List.of(hook)).images()))
                .toList();
        return others.isEmpty()
                ? List.of()
                : builds.ensure(new CustomManifests(others), List.of(), Map.of(), progress)
                        .values();
    }

    @Override
    public boolean runsTasks() {
        return !hooks().objects().isEmpty()
                || release.manifests().steps().stream().anyMatch(SetupCommand.class::isInstance);
    }

    @Override
    public VersionStep step(ComponentStack deployed, ComponentStack next) {
        return VersionChange.of(
                deployed.settings(),
                deployed.namespace(),
                ((OwnStack) deployed).manifests(),
                ((OwnStack) next).manifests(),
                release.file().promises().redundancyTime());
    }

    @Override
    public Optional<Experiment> experiment(Fault fault, ComponentStack deployed, ComponentStack next) {
        var stack = (OwnStack) deployed;
        var file = release.file();
        var checks = List.of(stack.everythingReady(), next.everythingReady());
        // Either version may have a workload that the other lacks.
        var ready = SteadyCheck.named(checks.get(0).toString(), () -> {
            var look = checks.get(0).look();
            return look.steady() ? look : checks.get(1).look();
        });
        var experiment = Experiment.that(file.name() + " keeps its promises: " + NAME)
                .steadyWhen(ready)
                .under(stack.clients(file.objectives()))
                .abortUnless(stack.clientHealthChecks())
                .watchedBy(stack.followingServices())
                .promise(file.allPromises().toArray(Promise[]::new));
        return Optional.of(DeclaredExperiments.injecting(experiment, fault, Optional.empty(), file.objectives()));
    }
}
