package aeterna.chaos.custom.plan;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.custom.deploy.StackWorkloads;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.TargetHealth;
import aeterna.chaos.stack.Selection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the pods of any owner by its name, including a DaemonSet and a custom resource. */
final class OwnerPods {
    private OwnerPods() {}

    /**
     * The same fault with a check that its owner gets all its pods back.
     *
     * @throws Problem if the owner has no pods and the fault runs only by name. A default fault is VOID instead, so that the others run
     */
    static AimedFault resolve(AimedFault fault, Supplier<OwnStack> deployed) {
        var target = fault.spec()
                .allTargets()
                .filter(one -> one.role() == TargetRole.WORKLOAD)
                .findFirst();
        if (target.isEmpty()) {
            return fault;
        }
        var owner = target.get().name();
        var stack = deployed.get();
        if (!fault.onlyByName() && stack.controllers().contains(owner)) {
            return fault;
        }
        var pods = pods(stack, owner);
        if (pods.isEmpty() && fault.onlyByName()) {
            throw new Problem(
                    "cannot run " + fault.name() + ": " + owner + " owns no pod in the namespace " + stack.namespace(),
                    "Check that its pods are running, or select them by label under 'experiments'"
                            + " (docs/reference/experiments.md).");
        }
        // A node fault also hits the pods of other operators.
        var own = TargetHealth.of(stack, stack.controllers(), pods);
        return fault.checkedBy(later -> Stream.concat(own.apply(later).stream(), fault.checks().apply(later).stream())
                .toList());
    }

    static Target podOf(OwnStack stack, String owner) {
        return Selection.anyOf("a pod of " + owner, () -> {
            var ready = pods(stack, owner).stream().filter(PodStatus::ready).toList();
            if (ready.isEmpty()) {
                throw new Problem(
                        "no pod of " + owner + " is Ready", "Check the pods with `./chaos status --stack FILE`.");
            }
            // An operator often runs proxies beside the database.
            var cluster = stack.settings().testbed().cluster();
            var withData = ready.stream()
                    .filter(pod -> cluster.parts(pod.namespace(), pod.name())
                            .filter(parts -> !parts.claims().isEmpty())
                            .isPresent())
                    .toList();
            return stack.withTraffic(withData.isEmpty() ? ready : withData);
        });
    }

    /** The owner's own pods, or else those of the workloads that it owns. Pods that are not yet Ready are included. */
    private static List<PodStatus> pods(OwnStack stack, String target) {
        var owner = target.replaceFirst("^" + StackWorkloads.OPERATED, "");
        var namesake = stack.deployments().contains(owner) ? "Deployment" : "StatefulSet";
        var cluster = stack.settings().testbed().cluster();
        var live = cluster.pods(stack.namespace(), Map.of()).stream()
                .filter(pod ->
                        !pod.terminating() && Set.of("Pending", "Running").contains(pod.phase()))
                .filter(pod -> !pod.owner().startsWith("Job/"))
                .filter(pod -> owner.equals(target)
                        || !(pod.controller().equals(owner)
                                && pod.controllerKind().equals(namesake)))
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
        var kind = pod.controllerKind();
        // Some operators have their own kind of workload, such as StrimziPodSet.
        var version = WorkloadKinds.ALL.contains(kind)
                ? Stream.of("apps/v1")
                : cluster.manifest("v1", "Pod", pod.namespace(), pod.name()).stream()
                        .flatMap(found -> found.listAt("metadata", "ownerReferences").stream())
                        .filter(reference -> reference.is(kind, "kind"))
                        .flatMap(reference -> reference.textAt("apiVersion").stream());
        return version.flatMap(api -> cluster.manifest(api, kind, pod.namespace(), pod.controller()).stream())
                .flatMap(workload -> workload.listAt("metadata", "ownerReferences").stream())
                .anyMatch(reference -> reference.textAt("name").equals(Optional.of(owner)));
    }
}
