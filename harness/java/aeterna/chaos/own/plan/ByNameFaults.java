package aeterna.chaos.own.plan;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackWorkloads;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.TargetHealth;
import aeterna.chaos.stack.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The faults that run only by name, and only on a testbed: killing a pod of a DaemonSet or a custom resource, rolling out a StatefulSet or
 * a DaemonSet, and the storage faults of a StatefulSet or a custom resource.
 */
record ByNameFaults(boolean existingCluster) {
    static final List<FaultKind> STORAGE = List.of(FaultKind.POWER_CUT, FaultKind.STALL_DISK);

    private static final List<FaultKind> KILLS = List.of(FaultKind.KILL_POD_ABRUPTLY, FaultKind.KILL_POD_GRACEFULLY);

    /** A Deployment or StatefulSet keeps its name if another owner has the same one. */
    List<AimedFault> of(StackWorkloads workloads) {
        var faults = new ArrayList<AimedFault>();
        Stream.concat(workloads.daemonSets().stream(), workloads.customResources().stream())
                .distinct()
                .filter(name -> !workloads.controllers().contains(name))
                .forEach(name -> KILLS.forEach(kind -> faults.add(at(kind.toString(), name, kind::on))));
        Stream.concat(workloads.statefulSets().stream(), workloads.daemonSets().stream())
                .distinct()
                .filter(name -> !workloads.deployments().contains(name))
                .forEach(name -> faults.add(at("roll-out", name, aims -> FaultKind.rollOut(aims.pod()))));
        Stream.concat(workloads.statefulSets().stream(), workloads.customResources().stream())
                .distinct()
                .filter(name -> !workloads.deployments().contains(name))
                .forEach(name -> STORAGE.forEach(kind -> faults.add(at(kind.toString(), name, kind::on))));
        return faults;
    }

    private AimedFault at(String kind, String owner, Function<FaultKind.Aims, Fault> fault) {
        var aims = OwnFaults.around(stack -> podOf(stack, owner));
        return new AimedFault(
                kind + "[" + owner + "]",
                false,
                fault,
                aims,
                Optional.of(new AimedFault.Declaration(
                        kind,
                        existingCluster ? Optional.of("runs only on a testbed") : Optional.empty(),
                        stack -> List.of(),
                        aims.andThen(fault))));
    }

    /**
     * The same fault with a check that its owner gets all its pods back.
     *
     * @throws Problem if the owner has no pods
     */
    static AimedFault resolve(AimedFault fault, OwnStack stack) {
        var owner =
                fault.name().substring(fault.kind().length() + 1, fault.name().length() - 1);
        var pods = pods(stack, owner);
        if (pods.isEmpty()) {
            throw new Problem(
                    "cannot run " + fault.name() + ": " + owner + " owns no pod in the namespace " + stack.namespace(),
                    "Check that its pods are running, or select them by label under 'experiments'"
                            + " (docs/experiments.md).");
        }
        var checks = TargetHealth.of(stack, stack.controllers(), pods);
        return new AimedFault(
                fault.name(),
                fault.byDefault(),
                fault.fault(),
                fault.aims(),
                fault.declaration()
                        .map(own -> new AimedFault.Declaration(own.mechanism(), own.obstacle(), checks, own.fault())));
    }

    private static Target podOf(OwnStack stack, String owner) {
        return Selection.target(
                "a pod of " + owner,
                chance -> {
                    var ready =
                            pods(stack, owner).stream().filter(PodStatus::ready).toList();
                    if (ready.isEmpty()) {
                        throw new Problem(
                                "no pod of " + owner + " is Ready",
                                "Check the pods with `./chaos status --stack FILE`.");
                    }
                    return List.of(ready.get(chance.nextInt(ready.size())));
                },
                failureMode -> Optional.empty());
    }

    /** The owner's own pods, or else those of the workloads that it owns. Pods that are not yet Ready are included. */
    private static List<PodStatus> pods(OwnStack stack, String owner) {
        var cluster = stack.settings().testbed().cluster();
        var live = cluster.pods(stack.namespace(), Map.of()).stream()
                .filter(pod ->
                        !pod.terminating() && Set.of("Pending", "Running").contains(pod.phase()))
                .filter(pod -> !pod.owner().startsWith("Job/"))
                .sorted(Comparator.comparing(PodStatus::name))
                .toList();
        var direct = live.stream().filter(pod -> pod.controller().equals(owner)).toList();
        return direct.isEmpty()
                ? live.stream()
                        .filter(pod -> workloadBelongsTo(cluster, pod, owner))
                        .toList()
                : direct;
    }

    private static boolean workloadBelongsTo(Cluster cluster, PodStatus pod, String owner) {
        var kind = pod.owner().replaceFirst("/.*", "").replace("ReplicaSet", "Deployment");
        return Set.of("Deployment", "StatefulSet", "DaemonSet").contains(kind)
                && cluster.manifest("apps/v1", kind, pod.namespace(), pod.controller()).stream()
                        .flatMap(workload -> workload.listAt("metadata", "ownerReferences").stream())
                        .anyMatch(reference -> reference.textAt("name").equals(Optional.of(owner)));
    }
}
