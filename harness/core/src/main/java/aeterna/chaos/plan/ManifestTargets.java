package aeterna.chaos.plan;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.SetupCommand;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks the containers, mount paths and pod counts of an experiment against the manifests. What only the deployed stack can tell is
 * left to the run.
 */
record ManifestTargets(CustomManifests manifests, String namespace, ValidationErrors errors) {
    void check(ExperimentSpec experiment) {
        // A change, a command or a webhook can give a workload other pods than its manifest describes.
        if (experiment.changes().isEmpty()
                && manifests.steps().stream().noneMatch(SetupCommand.class::isInstance)
                && manifests.ofKind("MutatingWebhookConfiguration").isEmpty()) {
            experiment.settings().forEach(this::check);
        }
    }

    private void check(FaultSpec fault, Yaml settings) {
        for (var i = 0; i < fault.targets().size(); i++) {
            var place = fault.form().twoSided() ? settings.get(i == 0 ? "from" : "to") : settings;
            checkPick(fault.targets().get(i), place.atOrSelf("pick"));
        }
        if (fault.is("roll-out") && fault.targets().stream().anyMatch(this::isArgoRollout)) {
            errors.add(
                    settings,
                    "roll-out cannot restart an Argo Rollout",
                    "Use the fault apply with a changed pod template.");
        }
        if (fault.form() == FaultForm.DEPENDENCY) {
            checkSides(fault, settings.get("to"));
        }
        if (fault.form() == FaultForm.PODS && FaultCatalog.isBuiltIn(FaultCatalog.descriptor(fault.type()))) {
            var target = fault.targets().get(0);
            settings.at("container")
                    .ifPresent(name ->
                            requireAmong(target, name, "container", container -> container.textAt("name").stream()));
            settings.at("path").ifPresent(path -> requireAmong(target, path, "volume at", ManifestTargets::mountPaths));
        }
    }

    private boolean isArgoRollout(TargetSpec target) {
        return workloads(target).isEmpty()
                && manifests.ofKind("Rollout").stream()
                        .anyMatch(rollout -> KubeObjects.name(rollout).equals(target.name()));
    }

    private static Stream<String> mountPaths(Yaml container) {
        return container.listAt("volumeMounts").stream().flatMap(mount -> mount.textAt("mountPath").stream());
    }

    private void requireAmong(TargetSpec target, Yaml value, String what, Function<Yaml, Stream<String>> names) {
        var containers = workloads(target).stream()
                .flatMap(workload -> PodTemplates.spec(workload).stream())
                .flatMap(PodTemplates::allContainers)
                .filter(container -> container.has("name"))
                .toList();
        var known = containers.stream()
                .flatMap(names)
                .map(ManifestTargets::bare)
                .distinct()
                .toList();
        if (!containers.isEmpty() && !known.contains(bare(value.text()))) {
            errors.add(
                    value,
                    "no " + what + " '" + value.text() + "' is in " + target.candidates(),
                    Nearest.remedy(value.text(), known));
        }
    }

    private static String bare(String path) {
        return path.replaceFirst("(?<=.)/+$", "");
    }

    private void checkPick(TargetSpec target, Yaml place) {
        var workloads = workloads(target);
        if (target.pick().kind() != TargetPick.Kind.COUNT
                || workloads.isEmpty()
                || manifests.haveOperators()
                || !workloads.stream().allMatch(this::hasFixedSize)) {
            return;
        }
        var pods = workloads.stream()
                .mapToInt(workload -> workload.numberAt("spec", "replicas").orElse(1))
                .sum();
        if (target.pick().count() > pods) {
            errors.add(
                    place,
                    "cannot pick " + target.inWords() + ": the manifests have " + pods,
                    "Add replicas, or change 'pick'.");
        }
    }

    private boolean hasFixedSize(Yaml workload) {
        return List.of("Deployment", "StatefulSet").contains(KubeObjects.kind(workload))
                && manifests.ofKind("HorizontalPodAutoscaler").stream()
                        .noneMatch(scaler -> scaler.is(KubeObjects.name(workload), "spec", "scaleTargetRef", "name"));
    }

    private void checkSides(FaultSpec fault, Yaml place) {
        var callers = workloads(fault.targets().get(0));
        workloads(fault.targets().get(1)).stream()
                .filter(callers::contains)
                .findFirst()
                .ifPresent(shared -> errors.add(
                        place,
                        "the pods of " + KubeObjects.name(shared) + " would be on both sides",
                        "Choose two sides that have no pod in common."));
    }

    /** The workloads that can have the target's pods; empty if the manifests do not tell. */
    private List<Yaml> workloads(TargetSpec target) {
        var here = manifests.in(target.namespace().orElse(namespace));
        var all = here.objects().stream().filter(PodTemplates::isWorkload).toList();
        if (target.role() == TargetRole.WORKLOAD) {
            return all.stream()
                    .filter(workload -> ObjectId.WORKLOAD_KINDS.contains(KubeObjects.kind(workload))
                            && KubeObjects.name(workload).equals(target.name()))
                    .toList();
        }
        if (manifests.haveOperators() || target.role().isPlace()) {
            return List.of();
        }
        if (target.role().ofGroup()) {
            return all;
        }
        var labels = target.role() == TargetRole.LABEL
                ? LeaderSpec.labels(target.name())
                : here.ofKind("Service").stream()
                        .filter(service -> KubeObjects.name(service).equals(target.name()))
                        .map(service -> service.textsAt("spec", "selector"))
                        .findFirst()
                        .orElse(Map.of());
        return all.stream()
                .filter(workload ->
                        !labels.isEmpty() && Selector.ofLabels(labels).matches(PodTemplates.labels(workload)))
                .toList();
    }
}
