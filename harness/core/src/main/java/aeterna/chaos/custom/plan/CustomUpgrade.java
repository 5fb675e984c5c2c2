package aeterna.chaos.custom.plan;

import aeterna.chaos.custom.deploy.ChangedWorkloads;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.SetupCommand;
import aeterna.chaos.custom.deploy.VersionChange;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The upgrade of a custom stack, under the reference's clients and with the release's promises. */
record CustomUpgrade(CustomPlan reference, CustomPlan release, UpgradeData data) implements UpgradePlan {
    @Override
    public String experiment() {
        return release.file().name() + "." + NAME;
    }

    private UpgradeClients clients() {
        return new UpgradeClients(reference.file(), release.file());
    }

    @Override
    public Optional<String> obstacle() {
        if (clients().noneRemains()) {
            return Optional.of("the release's stack file removes every client of the reference");
        }
        return differing("names", StackFile::name).or(() -> differing("namespaces", StackFile::namespace));
    }

    private Optional<String> differing(String what, Function<StackFile, String> value) {
        var before = value.apply(reference.file());
        var now = value.apply(release.file());
        return before.equals(now)
                ? Optional.empty()
                : Optional.of("the stacks have different " + what + ": " + before + " and " + now);
    }

    @Override
    public List<String> leftOut() {
        return Stream.concat(
                        clients().removed().stream()
                                .map(name -> name + " in the upgrade, because the release's stack file removes it"),
                        clients().added().stream()
                                .map(name -> name + " in the upgrade, because only the release's stack file has it"))
                .toList();
    }

    @Override
    public boolean deploys(String image) {
        return Stream.of(reference, release)
                .flatMap(plan ->
                        Stream.concat(plan.manifests().objects().stream(), plan.upgradeHooks().objects().stream()))
                .filter(HelmHooks::isUpgraded)
                .anyMatch(
                        object -> new CustomManifests(List.of(object)).images().contains(image));
    }

    @Override
    public boolean runsTasks() {
        return !release.upgradeHooks().objects().isEmpty()
                || commands().findAny().isPresent();
    }

    @Override
    public boolean commandsReadNoCode() {
        return commands().allMatch(SetupCommand::namesAllItReads);
    }

    private Stream<SetupCommand> commands() {
        return release.manifests().steps().stream()
                .filter(SetupCommand.class::isInstance)
                .map(SetupCommand.class::cast);
    }

    @Override
    public void seed(ComponentStack deployed, Progress progress) {
        data.seed(deployed.settings(), ((OwnStack) deployed).manifests().substitutes(), progress);
    }

    @Override
    public Optional<Observer> watchData(ComponentStack deployed) {
        return Optional.of(data.watch(deployed.settings()));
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
        var promised = release.file()
                .upgradeReplacing(ChangedWorkloads.between(stack.manifests(), ((OwnStack) next).manifests()));
        var removed = clients().removed();
        var endpoints = reference.file().clients().stream()
                .map(ClientSpec::name)
                .filter(name -> !removed.contains(name))
                .map(stack::endpoint)
                .toList();
        var checks = List.of(stack.readyWith(endpoints), next.readyWith(endpoints));
        // Either version may have a workload that the other lacks.
        var ready = SteadyCheck.named(checks.get(0).toString(), () -> {
            var look = checks.get(0).look();
            return look.steady() ? look : checks.get(1).look();
        });
        var objectives = clients().objectives(promised);
        var experiment = Experiment.that(release.file().name() + " keeps its promises: " + NAME)
                .steadyWhen(ready)
                .under(stack.clientsWithout(removed, clients().releasedApis(), objectives))
                .abortUnless(stack.clientHealthChecks())
                .watchedBy(stack.followingServices())
                .promise(clients().promises(promised).toArray(Promise[]::new));
        return Optional.of(DeclaredExperiments.injecting(experiment, fault, Optional.empty(), objectives));
    }
}
