package aeterna.chaos.plan;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.SetupCommand;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks the pods, containers and mount paths of an experiment against the manifests. What only the deployed stack can tell is
 * left to the run.
 */
record ManifestTargets(
        CustomManifests manifests, String namespace, ValidationErrors errors, Map<String, ManifestModel> models) {
    ManifestTargets(CustomManifests manifests, String namespace, ValidationErrors errors) {
        this(manifests, namespace, errors, new HashMap<>());
    }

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
            checkPresent(fault.targets().get(i), place);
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
                && model(target).named("argoproj.io Rollout", target.name(), "").isPresent();
    }

    private static Stream<String> mountPaths(Yaml container) {
        return container.listAt("volumeMounts").stream().flatMap(mount -> mount.textAt("mountPath").stream());
    }

    private void requireAmong(TargetSpec target, Yaml value, String what, Function<Yaml, Stream<String>> names) {
        var containers = workloads(target).stream()
                .map(PodController::pod)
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
                || !workloads.stream().allMatch(PodController::isLongRunning)) {
            return;
        }
        var pods = workloads.stream().mapToInt(PodController::mostReplicas).sum();
        if (pods > 0 && target.pick().count() > pods) {
            errors.add(
                    place,
                    "cannot pick " + target.inWords() + ": the manifests have " + pods,
                    "Add replicas, or change 'pick'.");
        }
    }

    private void checkPresent(TargetSpec target, Yaml place) {
        var workloads = workloads(target);
        if (service(target)
                .filter(found -> found.is("ExternalName", "spec", "type"))
                .isPresent()) {
            errors.add(
                    place,
                    "the Service '" + target.name() + "' has the type ExternalName, and therefore no pods",
                    "A fault's target must run in the cluster. Deploy that dependency for the test.");
        } else if (isComplete(target)
                && (workloads.isEmpty()
                        ? isRuledOut(target)
                        : workloads.stream().allMatch(PodController::isStopped))) {
            errors.add(
                    place,
                    "the manifests run none of " + target.candidates(),
                    "Check its name, its namespace, the pods' labels and their replicas.");
        }
    }

    /** Whether the manifests show all pods of the target's namespace, and nothing may relabel them. */
    private boolean isComplete(TargetSpec target) {
        var model = model(target);
        return !manifests.haveOperators()
                && !target.namespace().orElse(namespace).equals("kube-system")
                && !model.podControllers().isEmpty()
                && model.unknownController(model.podControllers().get(0).object())
                        .isEmpty();
    }

    /** For a target that matches no workload. Kubernetes adds labels of its own, so only the keys that the templates have count. */
    private boolean isRuledOut(TargetSpec target) {
        var all = model(target).podControllers();
        var labels = new HashMap<>(labels(target));
        labels.keySet()
                .removeIf(key -> all.stream().noneMatch(pods -> pods.labels().containsKey(key)));
        return (target.role() == TargetRole.SERVICE && service(target).isEmpty() && !manifests.grantRoles())
                || (target.role() == TargetRole.WORKLOAD
                        && (target.namespace().isPresent() || isNamedAnywhere(target))
                        && all.stream().noneMatch(pods -> pods.name().equals(target.name())))
                || all.stream().noneMatch(pods -> pods.matches(Selector.ofLabels(labels)));
    }

    private void checkSides(FaultSpec fault, Yaml place) {
        var callers = workloads(fault.targets().get(0));
        workloads(fault.targets().get(1)).stream()
                .filter(callers::contains)
                .findFirst()
                .ifPresent(shared -> errors.add(
                        place,
                        "the pods of " + shared.name() + " would be on both sides",
                        "Choose two sides that have no pod in common."));
    }

    /** The declared workloads that can have the target's pods; empty if the manifests do not tell. */
    private List<PodController> workloads(TargetSpec target) {
        var model = model(target);
        if (target.role() == TargetRole.WORKLOAD) {
            return model.podControllersNamed(target.name(), "")
                    .filter(pods -> WorkloadKinds.ALL.contains(pods.kind()) && model.isDeclared(pods.object()))
                    .toList();
        }
        if (manifests.haveOperators()) {
            return List.of();
        }
        if (target.role().ofGroup()) {
            return model.podControllers();
        }
        var labels = labels(target);
        return labels.isEmpty()
                ? List.of()
                : model.selectedAnywhere(Selector.ofLabels(labels)).toList();
    }

    private Map<String, String> labels(TargetSpec target) {
        return target.role() == TargetRole.LABEL
                ? LeaderSpec.labels(target.name())
                : service(target)
                        .map(found -> found.textsAt("spec", "selector"))
                        .orElse(Map.of());
    }

    private Optional<Yaml> service(TargetSpec target) {
        return target.role() == TargetRole.SERVICE
                ? model(target).named("Service", target.name(), "")
                : Optional.empty();
    }

    private ManifestModel model(TargetSpec target) {
        return models.computeIfAbsent(
                target.namespace().orElse(namespace),
                within -> new ManifestModel(manifests.objects().stream()
                        .filter(object -> object.textAt("metadata", "namespace")
                                .orElse(namespace)
                                .equals(within))
                        .toList()));
    }

    /** Otherwise {@link ExperimentSpec#checkWorkloads} reports it, with similar names. */
    private boolean isNamedAnywhere(TargetSpec target) {
        return manifests.objects().stream()
                .anyMatch(object -> PodTemplates.isWorkload(object) && object.is(target.name(), "metadata", "name"));
    }
}
