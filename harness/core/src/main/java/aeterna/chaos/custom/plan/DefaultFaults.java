package aeterna.chaos.custom.plan;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.StackWorkloads;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Target;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.AimedFault.Inclusion;
import aeterna.chaos.plan.DefaultTargets;
import aeterna.chaos.plan.TargetHealth;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.stackfile.StackFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that a custom stack offers without an entry under {@code experiments}. Baselines depend on their names and order. */
final class DefaultFaults {
    private static final List<String> KILLS = List.of("kill-pod-abruptly", "kill-pod-gracefully");
    private static final List<String> ROLL_OUT = List.of("roll-out");
    private static final List<String> NODE_AND_ZONE =
            List.of("evict-node", "drain-node", "power-off-node", "freeze-node", "isolate-node", "power-off-zone");

    /** Default faults in an existing cluster, where Chaos Mesh injects them. */
    private static final List<String> POD_NETWORK = List.of("isolate-pod", "pod-latency", "pod-packet-loss");

    private static final DefaultTargets ANY = DefaultTargets.around(DefaultTargets.ANY_POD);

    private final Map<String, AimedFault> faults = new LinkedHashMap<>();
    private final StackWorkloads workloads;
    private final List<String> groups;
    private final boolean existingCluster;
    private final Optional<String> frontend;

    DefaultFaults(StackFile file, CustomManifests manifests, StackWorkloads workloads, boolean existingCluster) {
        this.workloads = workloads;
        this.existingCluster = existingCluster;
        groups = file.leaders().stream().map(LeaderSpec::name).toList();
        frontend = Stream.concat(
                        behindClients(
                                file,
                                new ManifestModel(manifests.in(file.namespace()).objects())),
                        workloads.deployments().stream())
                .filter(name -> workloads.deployments().contains(name)
                        && !workloads.stateful().contains(name))
                .findFirst();
    }

    /** The workloads that the clients' Services select, in the order of the clients. */
    private static Stream<String> behindClients(StackFile file, ManifestModel manifests) {
        return file.clients().stream()
                .flatMap(client -> manifests.named("Service", client.service(), "").stream())
                .flatMap(service -> manifests.behind(service).stream())
                .map(PodController::name);
    }

    /** @param killsProcesses whether the testbed can kill a leader's processes; otherwise its pod is deleted */
    List<AimedFault> generate(boolean severalZones, boolean killsProcesses) {
        forEach(workloads.controllers(), KILLS, Inclusion.DEFAULT);
        forEach(workloads.deployments(), ROLL_OUT, Inclusion.DEFAULT);
        for (var group : groups) {
            add("kill-leader[" + group + "]", leader(group).spec(KILLS.get(killsProcesses ? 0 : 1)), Inclusion.DEFAULT);
            add("freeze-leaders-node[" + group + "]", leader(group).spec("freeze-node"), Inclusion.DEFAULT);
        }
        NODE_AND_ZONE.forEach(type -> add(type, ANY.spec(type), Inclusion.DEFAULT));
        add("control-plane-outage", ANY.spec("control-plane-outage"), Inclusion.DEFAULT);
        if (!existingCluster) {
            aimAtEachKindOfWorkload();
        }

        var possible = FaultCatalog.load().all().stream()
                .filter(fault -> ANY.missing(fault).isEmpty())
                .filter(fault -> severalZones || !fault.targets().twoSided())
                .toList();
        var standard = possible.stream()
                .filter(fault -> !fault.needsVolume())
                .collect(Collectors.partitioningBy(FaultCatalog.standard()::contains));
        if (existingCluster) {
            forEach(workloads.controllers(), POD_NETWORK, Inclusion.DEFAULT);
        } else {
            standard.get(true).forEach(fault -> offer(fault, Inclusion.ALL));
        }

        forEach(workloads.daemonSets(), KILLS, Inclusion.BY_NAME);
        forEach(workloads.customResources(), KILLS, Inclusion.BY_NAME);
        forEach(workloads.statefulSets(), ROLL_OUT, Inclusion.BY_NAME);
        forEach(workloads.daemonSets(), ROLL_OUT, Inclusion.BY_NAME);
        var stateful = Stream.concat(workloads.statefulSets().stream(), workloads.customResources().stream())
                .filter(name -> !workloads.deployments().contains(name))
                .toList();
        forEach(
                stateful,
                possible.stream()
                        .filter(FaultDescriptor::needsVolume)
                        .map(FaultDescriptor::name)
                        .toList(),
                Inclusion.BY_NAME);
        standard.get(false).forEach(fault -> offer(fault, Inclusion.BY_NAME));
        forEach(workloads.controllers(), NODE_AND_ZONE, Inclusion.BY_NAME);
        forEach(workloads.customResources(), NODE_AND_ZONE, Inclusion.BY_NAME);
        return List.copyOf(faults.values());
    }

    /** A random pod's node rarely has the database. One Deployment stands for the stateless ones, because node faults take minutes. */
    private void aimAtEachKindOfWorkload() {
        forEach(workloads.stateful(), KILLS, Inclusion.DEFAULT);
        // With one owner, the faults without a target already hit it.
        if (!workloads.stateful().isEmpty()
                && workloads.controllers().size() + workloads.customResources().size() > 1) {
            forEach(workloads.stateful(), NODE_AND_ZONE, Inclusion.DEFAULT);
            forEach(frontend.stream().toList(), NODE_AND_ZONE, Inclusion.DEFAULT);
        }
    }

    private void offer(FaultDescriptor fault, Inclusion inclusion) {
        var type = fault.name();
        switch (fault.targets()) {
            case PODS, WORKLOAD, ANY_TARGET, REPETITION -> forEach(workloads.controllers(), List.of(type), inclusion);
            case LEADER, GROUP ->
                groups.forEach(
                        group -> add(type + "[" + group + "]", leader(group).spec(type), inclusion));
            default -> add(type, ANY.spec(type), inclusion);
        }
    }

    private static DefaultTargets leader(String group) {
        return DefaultTargets.around(TargetSpec.pod(TargetRole.LEADER, group));
    }

    private void forEach(List<String> owners, List<String> types, Inclusion inclusion) {
        for (var owner : owners) {
            var targets = DefaultTargets.around(TargetSpec.pod(TargetRole.WORKLOAD, owner));
            types.forEach(type -> add(type + "[" + owner + "]", targets.spec(type), inclusion));
        }
    }

    /** The first fault keeps a name, so a Deployment or StatefulSet wins over another owner of the same name. */
    private void add(String name, FaultSpec spec, Inclusion inclusion) {
        var byName = inclusion == Inclusion.BY_NAME;
        faults.putIfAbsent(
                name,
                new AimedFault(
                        name,
                        spec,
                        inclusion,
                        byName && existingCluster ? Optional.of("runs only on a testbed") : Optional.empty(),
                        stack -> TargetHealth.ofOperatorPods((OwnStack) stack).apply(stack),
                        stack ->
                                DefaultTargets.builder(stack, target -> pods((OwnStack) stack, spec, target, byName))));
    }

    private static Target pods(OwnStack stack, FaultSpec fault, TargetSpec target, boolean anyOwner) {
        // A roll-out finds its workload from one pod, and reports name it so.
        if (target.pick().equals(TargetPick.ALL) && !fault.is("roll-out")) {
            return CustomFaults.roles(stack).of(target);
        }
        return switch (target.role()) {
            case WORKLOAD ->
                anyOwner || !stack.controllers().contains(target.name())
                        ? OwnerPods.podOf(stack, target.name())
                        : stack.podOf(target.name());
            case LEADER -> stack.leader(target.name());
            default -> stack.anyPod();
        };
    }
}
