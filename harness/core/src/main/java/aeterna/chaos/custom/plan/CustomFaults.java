package aeterna.chaos.custom.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.StackWorkloads;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.LeaderGroup;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.plan.RoleTargets;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.stackfile.StackFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Aims faults at the workloads and leaders of a custom stack. Each experiment checks the stack file's promises. */
public final class CustomFaults implements StackFaults {

    private final StackFile file;
    private final CustomManifests manifests;
    private final boolean existingCluster;
    private final DeclaredExperiments declared;

    /** @param manifests empty if the stack is already deployed */
    public CustomFaults(StackFile file, CustomManifests manifests, boolean existingCluster) {
        this.file = file;
        this.manifests = manifests;
        this.existingCluster = existingCluster;
        declared = new DeclaredExperiments(
                file.experiments(),
                file.location(),
                Optional.of(file.namespace()).filter(any -> existingCluster),
                CustomFaults::roles);
    }

    @Override
    public StackFaults.Procedure procedure() {
        return new StackFaults.Procedure(file.name(), "", true, false);
    }

    @Override
    public Optional<List<AimedFault>> planned(Topology topology) {
        return file.source().map(source -> {
            declared.checkAgainst(manifests, file.namespace(), topology);
            return offered(StackWorkloads.of(manifests, file.namespace()), topology, true);
        });
    }

    @Override
    public List<AimedFault> declared() {
        return declared.faults();
    }

    @Override
    public List<AimedFault> resolve(List<AimedFault> selected, Supplier<ComponentStack> stack) {
        var checked = selected.stream()
                .map(fault -> fault.declared() ? fault : OwnerPods.resolve(fault, () -> (OwnStack) stack.get()))
                .toList();
        return file.experiments().isEmpty() ? checked : declared.resolve(checked, stack.get());
    }

    @Override
    public List<AimedFault> on(Testbed testbed) {
        var workloads = file.source().isEmpty()
                ? StackWorkloads.of(testbed.cluster(), file.namespace())
                : StackWorkloads.of(manifests, file.namespace());
        var killsProcesses = testbed.capabilities().contains(Capability.POD_PROCESSES);
        return offered(workloads, testbed.topology(), killsProcesses);
    }

    private List<AimedFault> offered(StackWorkloads workloads, Topology topology, boolean killsProcesses) {
        checkNames(workloads);
        return declared.before(new DefaultFaults(file, manifests, workloads, existingCluster)
                .generate(topology.zones().size() > 1, killsProcesses));
    }

    /** The faults on a testbed that do not depend on the stack's workloads. */
    public List<AimedFault> withoutWorkloads(Topology topology) {
        var none = new StackWorkloads(List.of(), List.of(), List.of(), List.of(), List.of());
        return declared.before(new DefaultFaults(file, manifests, none, false)
                .generate(topology.zones().size() > 1, true));
    }

    /** Refuses settings for unknown faults. One file serves testbeds and existing clusters, so a fault of either may be named. */
    private void checkNames(StackWorkloads workloads) {
        if (file.expected().isEmpty() && file.plannedEvents().isEmpty()) {
            return;
        }
        var names = new TreeSet<String>();
        var defaults = new TreeSet<String>();
        for (var existing : List.of(false, true)) {
            for (var fault :
                    declared.before(new DefaultFaults(file, manifests, workloads, existing).generate(true, true))) {
                // Expectations are looked up by stored name, so any other name would be ignored.
                var stored = List.of(fault.storedName(), FaultCatalog.kind(fault.storedName()));
                names.addAll(stored);
                fault.names().stream()
                        .filter(name -> stored.contains(name) || stored.contains(FaultCatalog.storedName(name)))
                        .forEach(names::add);
                if (!fault.declared()) {
                    defaults.addAll(fault.names());
                }
            }
        }
        names.add(UpgradePlan.NAME);
        defaults.add(UpgradePlan.NAME);
        file.requireExpectedAmong(names);
        file.requirePlannedAmong(defaults);
    }

    @Override
    public List<PodGroup> groups(ComponentStack stack) {
        return roles(stack).groups();
    }

    static RoleTargets roles(ComponentStack deployed) {
        var stack = (OwnStack) deployed;
        return new RoleTargets(
                stack,
                stack.controllers(),
                stack.file().leaders().stream()
                        .map(group -> new LeaderGroup(
                                group.name(),
                                stack.leader(group.name()),
                                group.members().map(LeaderSpec::labels)))
                        .toList());
    }

    @Override
    public Experiment experiment(String name, FaultSpec fault, ComponentStack stack) {
        var spec = ExperimentSpec.inheriting(name, fault, file.promises(), file.objectives());
        return experiment(Optional.of(spec), declared.aimed(spec, stack), (OwnStack) stack);
    }

    @Override
    public Experiment experiment(AimedFault aimed, ComponentStack stack) {
        return experiment(entry(aimed), aimed, (OwnStack) stack);
    }

    /** Empty for a fault that has the file's own promises. */
    private Optional<ExperimentSpec> entry(AimedFault fault) {
        return declared.entry(fault)
                .or(() -> file.plannedEvents()
                        .filter(planned -> planned.includes(fault.names()))
                        .map(planned -> ExperimentSpec.inheriting(
                                fault.name(), fault.spec(), planned.times(), planned.objectives())));
    }

    private Experiment experiment(Optional<ExperimentSpec> spec, AimedFault aimed, OwnStack stack) {
        var objectives = spec.map(ExperimentSpec::objectives).orElse(file.objectives());
        var checks = new ArrayList<>(List.of(stack.everythingReady()));
        checks.addAll(aimed.checks().apply(stack));
        var experiment = Experiment.that(file.name() + " keeps its promises: " + aimed.name())
                .steadyWhen(checks.toArray(SteadyCheck[]::new))
                .under(stack.clients(objectives))
                .abortUnless(stack.clientHealthChecks())
                .promise(spec.map(file::promisesOf).orElseGet(file::allPromises).toArray(Promise[]::new));
        var fault = aimed.on(stack);
        var whole = DeclaredExperiments.injecting(
                fault.requires().contains(Capability.CHANGES)
                        ? experiment.watchedBy(stack.followingServices())
                        : experiment,
                fault,
                spec,
                objectives,
                stack.settings().testbed());
        return whole.safetyOnly() && spec.filter(ExperimentSpec::allowsLoss).isEmpty()
                ? new SafetyWorkloads(file, objectives.consistency()).addTo(whole, stack::endpoint)
                : whole;
    }

    @Override
    public List<String> dataCoverage() {
        return new SafetyWorkloads(file, file.objectives().consistency()).coverage();
    }

    /** About how long the fault's experiment takes with its promises, if it is HELD. */
    public Duration expectedTime(AimedFault fault) {
        var spec = entry(fault);
        var objectives = spec.map(ExperimentSpec::objectives).orElse(file.objectives());
        var usual = FaultBuilder.unaimed().build(fault.spec()) instanceof HeldFault
                ? DeclaredExperiments.USUAL_HOLD
                : Hold.oneShot();
        return ExperimentTime.of(
                hold(fault).orElse(usual),
                spec.map(ExperimentSpec::times).orElse(file.promises()).recoveryTime(),
                objectives.promises().stream().anyMatch(promise -> promise.id().equals("errorRate")),
                objectives.judging());
    }

    @Override
    public Optional<Hold> hold(AimedFault fault) {
        return declared.entry(fault).flatMap(ExperimentSpec::hold);
    }
}
