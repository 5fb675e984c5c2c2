package aeterna.chaos.own.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Topology;
import aeterna.chaos.own.ExperimentSpec;
import aeterna.chaos.own.LeaderSpec;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.own.StackWorkloads;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.LeaderGroup;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.plan.RoleTargets;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.TargetHealth;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Aims faults at the workloads and leaders of a custom stack. Each experiment checks the stack file's promises. */
public final class OwnFaults implements StackFaults {
    private static final List<FaultKind> DEFAULT_PER_STACK = List.of(
            FaultKind.DRAIN_NODE,
            FaultKind.POWER_OFF_NODE,
            FaultKind.FREEZE_NODE,
            FaultKind.ISOLATE_NODE,
            FaultKind.POWER_OFF_ZONE,
            FaultKind.CONTROL_PLANE_OUTAGE);

    private static final List<FaultKind> DEFAULT_PER_WORKLOAD =
            List.of(FaultKind.KILL_POD_ABRUPTLY, FaultKind.KILL_POD_GRACEFULLY);

    private final StackFile file;
    private final OwnManifests manifests;
    private final boolean existingCluster;
    private final DeclaredExperiments declared;
    private final ByNameFaults byName;

    /** @param manifests empty if the stack is already deployed */
    public OwnFaults(StackFile file, OwnManifests manifests, boolean existingCluster) {
        this.file = file;
        this.manifests = manifests;
        this.existingCluster = existingCluster;
        declared = new DeclaredExperiments(
                file.experiments(),
                file.location(),
                Optional.of(file.namespace()).filter(any -> existingCluster),
                OwnFaults::roles);
        byName = new ByNameFaults(existingCluster);
    }

    @Override
    public StackFaults.Procedure procedure() {
        return new StackFaults.Procedure(file.name(), "", true, false);
    }

    @Override
    public Set<FaultKind.Aim> targets(Topology topology) {
        var targets = EnumSet.of(FaultKind.Aim.POD, FaultKind.Aim.STATEFUL_POD, FaultKind.Aim.NODE, FaultKind.Aim.ZONE);
        // In an existing cluster, latency and packet loss are aimed at pods, whatever its zones are.
        if (topology.zones().size() > 1 || existingCluster) {
            targets.add(FaultKind.Aim.SECOND_ZONE);
        }
        return targets;
    }

    @Override
    public Optional<List<AimedFault>> planned(Topology topology) {
        return file.source().map(source -> {
            declared.checkAgainst(manifests);
            return onTestbed(StackWorkloads.of(manifests, file.namespace()), topology, true);
        });
    }

    @Override
    public List<AimedFault> declared() {
        return declared.faults();
    }

    @Override
    public List<AimedFault> resolve(List<AimedFault> selected, Supplier<ComponentStack> stack) {
        var checked = selected.stream()
                .map(fault -> fault.onlyByName() ? ByNameFaults.resolve(fault, (OwnStack) stack.get()) : fault)
                .toList();
        return file.experiments().isEmpty() ? checked : declared.resolve(checked, stack.get());
    }

    @Override
    public List<AimedFault> on(Testbed testbed) {
        var workloads = file.source().isEmpty()
                ? StackWorkloads.of(testbed.cluster(), file.namespace())
                : StackWorkloads.of(manifests, file.namespace());
        var killsProcesses = testbed.capabilities().contains(Capability.POD_PROCESSES);
        return existingCluster
                ? including(workloads, killsProcesses, podNetwork(workloads.controllers()))
                : onTestbed(workloads, testbed.topology(), killsProcesses);
    }

    private List<AimedFault> onTestbed(StackWorkloads workloads, Topology topology, boolean killsProcesses) {
        return including(workloads, killsProcesses, onRequest(workloads.controllers(), targets(topology)));
    }

    private List<AimedFault> including(StackWorkloads workloads, boolean killsProcesses, List<AimedFault> others) {
        checkExpectations(workloads);
        return declared.before(Stream.of(
                        standard(workloads.controllers(), workloads.deployments(), killsProcesses),
                        others,
                        byName.of(workloads))
                .flatMap(List::stream)
                .toList());
    }

    /** The faults on a testbed that do not depend on the stack's workloads. */
    public List<AimedFault> withoutWorkloads(Topology topology) {
        return declared.before(Stream.concat(
                        standard(List.of(), List.of(), true).stream(), onRequest(List.of(), targets(topology)).stream())
                .toList());
    }

    /** Refuses expected verdicts of unknown faults. One file serves testbeds and existing clusters, so a fault of either may be named. */
    public void checkExpectations(StackWorkloads owners) {
        var workloads = owners.controllers();
        var anywhere = new ArrayList<>(standard(workloads, owners.deployments(), true));
        anywhere.addAll(byName.of(owners));
        anywhere.addAll(podNetwork(workloads));
        anywhere.addAll(onRequest(
                workloads,
                EnumSet.of(FaultKind.Aim.POD, FaultKind.Aim.NODE, FaultKind.Aim.ZONE, FaultKind.Aim.SECOND_ZONE)));
        var names = new TreeSet<String>();
        FaultSelection.namesOf(declared.before(anywhere))
                .forEach(name -> names.addAll(List.of(name, FaultKind.storedName(name))));
        file.demandExpectedAmong(names);
    }

    /**
     * The faults that run by default everywhere.
     *
     * @param workloads the names of the Deployments and StatefulSets
     * @param killsProcesses whether the testbed can kill a leader's processes; otherwise its pod is deleted
     */
    public List<AimedFault> standard(List<String> workloads, List<String> deployments, boolean killsProcesses) {
        var faults = new ArrayList<AimedFault>();
        for (var name : workloads) {
            DEFAULT_PER_WORKLOAD.forEach(kind -> faults.add(atWorkload(kind.toString(), name, true, kind::on)));
        }
        deployments.forEach(
                name -> faults.add(atWorkload("roll-out", name, true, aims -> FaultKind.rollOut(aims.pod()))));
        var kill = killsProcesses ? FaultKind.KILL_POD_ABRUPTLY : FaultKind.KILL_POD_GRACEFULLY;
        file.leaders().stream().map(LeaderSpec::name).forEach(group -> {
            var leader = around(stack -> stack.leader(group));
            faults.add(new AimedFault("kill-leader[" + group + "]", true, kill::on, leader));
            faults.add(new AimedFault("freeze-leaders-node[" + group + "]", true, FaultKind.FREEZE_NODE::on, leader));
        });
        faults.add(
                new AimedFault("evict-node", true, aims -> FaultKind.evictNode(aims.node()), around(OwnStack::anyPod)));
        DEFAULT_PER_STACK.forEach(
                kind -> faults.add(new AimedFault(kind.toString(), true, kind::on, around(OwnStack::anyPod))));
        return faults;
    }

    /** The network faults of an existing cluster, which Chaos Mesh injects into single pods. */
    public static List<AimedFault> podNetwork(List<String> workloads) {
        var faults = new ArrayList<AimedFault>();
        for (var name : workloads) {
            faults.add(atWorkload("isolate-pod", name, true, aims -> FaultKind.isolatePod(aims.pod())));
            faults.add(atWorkload(FaultKind.LATENCY.toString(), name, true, aims -> FaultKind.latePod(aims.pod())));
            faults.add(atWorkload(FaultKind.LOSS.toString(), name, true, aims -> FaultKind.lossyPod(aims.pod())));
        }
        return faults;
    }

    /** The rest of the catalogue, as far as the stack has targets for it. */
    private static List<AimedFault> onRequest(List<String> workloads, Set<FaultKind.Aim> targets) {
        var faults = new ArrayList<AimedFault>();
        for (var kind : FaultKind.values()) {
            if (DEFAULT_PER_STACK.contains(kind)
                    || DEFAULT_PER_WORKLOAD.contains(kind)
                    || ByNameFaults.STORAGE.contains(kind)
                    || !targets.containsAll(kind.aims())) {
                continue;
            }
            if (kind.aims().equals(List.of(FaultKind.Aim.POD))) {
                workloads.forEach(name -> faults.add(atWorkload(kind.toString(), name, false, kind::on)));
            } else if (kind.aims().contains(FaultKind.Aim.SECOND_ZONE)) {
                faults.add(new AimedFault(kind.toString(), false, kind::on, OwnFaults::betweenZones));
            } else {
                faults.add(new AimedFault(kind.toString(), false, kind::on, around(OwnStack::anyPod)));
            }
        }
        return faults;
    }

    private static AimedFault atWorkload(
            String kind, String workload, boolean byDefault, Function<FaultKind.Aims, Fault> fault) {
        return new AimedFault(kind + "[" + workload + "]", byDefault, fault, around(stack -> stack.podOf(workload)));
    }

    /** A pod, with its node and its zone. */
    static Function<ComponentStack, FaultKind.Aims> around(Function<OwnStack, Target> podOf) {
        return stack -> {
            var pod = podOf.apply((OwnStack) stack);
            var targets = Targets.on(stack.settings().testbed());
            return FaultKind.Aims.around(pod, targets.nodeOf(pod), targets.zoneOf(pod));
        };
    }

    /** The last and the first zone of the topology. Zones that were chosen at random could be the same. */
    private static FaultKind.Aims betweenZones(ComponentStack stack) {
        var testbed = stack.settings().testbed();
        var zones = testbed.topology().zones();
        var targets = Targets.on(testbed);
        return FaultKind.Aims.none()
                .between(
                        targets.zone(zones.last().name()),
                        targets.zone(zones.first().name()));
    }

    @Override
    public List<PodGroup> groups(ComponentStack stack) {
        return roles(stack).groups();
    }

    private static RoleTargets roles(ComponentStack deployed) {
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
        return experiment(file.experiment(aimed.kind()), aimed, (OwnStack) stack);
    }

    private Experiment experiment(Optional<ExperimentSpec> spec, AimedFault aimed, OwnStack stack) {
        var objectives = spec.map(ExperimentSpec::objectives).orElse(file.objectives());
        var checks = new ArrayList<>(List.of(stack.everythingReady()));
        checks.addAll(aimed.declaration()
                .map(AimedFault.Declaration::checks)
                .orElseGet(() -> TargetHealth.ofOperatorPods(stack))
                .apply(stack));
        var experiment = Experiment.that(file.name() + " keeps its promises: " + aimed.name())
                .steadyWhen(checks.toArray(SteadyCheck[]::new))
                .under(stack.clients(objectives))
                .abortUnless(stack.demandedOfClients())
                .promise(spec.map(file::promisesOf).orElseGet(file::allPromises).toArray(Promise[]::new));
        return DeclaredExperiments.injecting(experiment, aimed.on(stack), spec, objectives);
    }
}
