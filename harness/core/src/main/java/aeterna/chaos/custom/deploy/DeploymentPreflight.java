package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that a testbed accepts a stack's manifests, before any pod starts. The API server validates each object, and references that
 * it does not validate are looked up.
 *
 * @param replaced substitute images by original reference; existing objects run them, and some of their fields are immutable
 */
public record DeploymentPreflight(
        Cluster cluster, StackFile file, CustomManifests manifests, Map<String, String> replaced) {

    /** The API server prefixes its error with the whole invalid value, which can be a pod spec. */
    private static final String REPEATED = "(?s)^Invalid value: (\\{.*\\}|\\[.*\\]): ";

    private static final String FIX = "Fix the manifest.";

    /**
     * Throws a {@link Problem} that lists every error, if there are any.
     *
     * @param updated whether an object is updated in place, so that a dry run shows if it is accepted
     */
    public void check(Predicate<Yaml> updated) {
        var held = new TreeMap<>(cluster.nodePorts());
        manifests
                .ofKind("Service")
                .forEach(service -> service.textAt("metadata", "namespace")
                        .filter(namespace -> !namespace.equals(file.namespace()))
                        .ifPresent(namespace ->
                                held.values().removeIf((namespace + "/" + KubeObjects.name(service))::equals)));

        var errors = new ValidationErrors();
        new NodePorts(manifests, file.clients()).objectTo(held, file.namespace(), errors);
        new MissingReferences(manifests, cluster, file.namespace()).objectTo(errors);
        var defined = manifests.ofKind("CustomResourceDefinition").stream()
                .flatMap(kind -> kind.textAt("spec", "names", "kind").stream())
                .collect(Collectors.toSet());
        manifests.objects().stream()
                .filter(updated)
                .filter(object -> !KubeObjects.isDefinition(object) && !defined.contains(KubeObjects.kind(object)))
                .forEach(object -> refusals(object, errors).forEach(refusal -> add(object, refusal, errors)));
        errors.throwIfAny(
                file.location(), "cannot be deployed on the testbed", "Fix these errors, and run the command again.");
    }

    private List<Refusal> refusals(Yaml object, ValidationErrors errors) {
        try {
            return cluster.dryRunErrors(CustomManifests.text(object, file.namespace(), replaced));
        } catch (Problem unreadable) {
            errors.add(object, KubeObjects.title(object) + ": " + unreadable.getMessage(), FIX);
            return List.of();
        }
    }

    private void add(Yaml object, Refusal refusal, ValidationErrors errors) {
        var said = refusal.said().replaceFirst(REPEATED, "");
        // NodePorts has already reported this conflict, with the port's owner.
        if (said.contains("provided port is already allocated")) {
            return;
        }
        var where = FieldPath.in(object, refusal.field());
        errors.add(
                said.startsWith("namespaces ")
                        ? object.at("metadata", "namespace").orElse(where)
                        : where,
                KubeObjects.title(object) + " was rejected: "
                        + (refusal.field().isEmpty() || said.contains(refusal.field()) ? "" : refusal.field() + ": ")
                        + said,
                remedy(object, refusal.field(), said));
    }

    private String remedy(Yaml object, String field, String said) {
        if (said.startsWith("namespaces ")) {
            return "Remove the namespace to use " + file.namespace() + ", or add that Namespace to the manifests.";
        }
        if (said.contains("immutable") || said.contains("updates to statefulset spec")) {
            return "Delete the object from the earlier run, so that it is recreated: `./chaos kubectl delete "
                    + KubeObjects.kind(object).toLowerCase(Locale.ROOT) + " " + KubeObjects.name(object) + " -n "
                    + object.textAt("metadata", "namespace").orElse(file.namespace()) + "`.";
        }
        if (said.contains("exceeded quota")) {
            return "Raise the ResourceQuota, or lower the resource requests.";
        }
        if (field.equals("kind")) {
            return "Add its CustomResourceDefinition and its operator as an earlier entry of 'deploy', or list it under 'omit'.";
        }
        return FIX;
    }
}
