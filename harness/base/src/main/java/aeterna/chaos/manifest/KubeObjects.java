package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the fields that every Kubernetes object has. A missing field is the empty string. */
public final class KubeObjects {
    /** Kubernetes' own API groups without a dot; the others end in {@code .k8s.io}. */
    private static final Set<String> GROUPS = Set.of("", "apps", "autoscaling", "batch", "extensions", "policy");

    /** Kinds named ClusterSomething are cluster-scoped too. */
    private static final Set<String> CLUSTER_SCOPED = Set.of(
            "APIService",
            "CSIDriver",
            "CustomResourceDefinition",
            "IngressClass",
            "MutatingWebhookConfiguration",
            "Namespace",
            "Node",
            "PersistentVolume",
            "PriorityClass",
            "RuntimeClass",
            "StorageClass",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding",
            "ValidatingWebhookConfiguration");

    /** File modes are written as 0644 or as 420. */
    private static final Pattern OCTAL = Pattern.compile("0o?[0-7]{1,18}");

    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,18}(\\.\\d{1,18})?");

    private KubeObjects() {}

    /** The kind, such as {@code Service}. */
    public static String kind(Yaml object) {
        return object.textAt("kind").orElse("");
    }

    /** The API group, such as {@code apps}. */
    public static String group(Yaml object) {
        var version = object.textAt("apiVersion").orElse("");
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }

    /** The kind and group, such as {@code Cluster.postgresql.cnpg.io}. */
    public static String type(Yaml object) {
        return kind(object) + "." + group(object);
    }

    /** The value of {@code metadata.name}. */
    public static String name(Yaml object) {
        return object.textAt("metadata", "name").orElse("");
    }

    /** The name for messages, which falls back to {@code generateName}. */
    public static String displayName(Yaml object) {
        return object.textAt("metadata", "name")
                .or(() -> object.textAt("metadata", "generateName"))
                .orElse("(without a name)");
    }

    /** The value of {@code metadata.namespace}. */
    public static String namespace(Yaml object) {
        return object.textAt("metadata", "namespace").orElse("");
    }

    /** The kind and name, such as {@code Service/api}. */
    public static String id(Yaml object) {
        return kind(object) + "/" + displayName(object);
    }

    /** The {@link #id} of the object that a mapping with {@code kind} and {@code name} refers to. Scalers default to a Deployment. */
    public static String referenced(Yaml reference) {
        return reference.textAt("kind").orElse("Deployment") + "/"
                + reference.textAt("name").orElse("");
    }

    /** The object in a sentence. */
    public static String title(Yaml object) {
        return "the " + kind(object) + " '" + name(object) + "'";
    }

    /** Whether an object belongs to one of Kubernetes' own API groups. */
    public static boolean isKubernetes(Yaml object) {
        var group = group(object);
        return GROUPS.contains(group) || group.endsWith(".k8s.io");
    }

    /** Whether it is a custom resource. A CRD's group must have a dot, so a misspelled {@code app/v1} is not one. */
    public static boolean isCustom(Yaml object) {
        return !isKubernetes(object) && group(object).contains(".");
    }

    /** Whether it is a Namespace or a CRD, which must exist before the objects that use it. */
    public static boolean isDefinition(Yaml object) {
        return kind(object).equals("Namespace") || kind(object).equals("CustomResourceDefinition");
    }

    /** Whether its kind has no namespace. */
    public static boolean isClusterScoped(Yaml object) {
        return CLUSTER_SCOPED.contains(kind(object)) || kind(object).matches("Cluster[A-Z].*");
    }

    /** The object with that namespace, unless it names one or is cluster-scoped. */
    public static Yaml inNamespace(Yaml object, String namespace) {
        return object.textAt("metadata", "namespace").isPresent() || isClusterScoped(object)
                ? object
                : object.patched(Yaml.parse("namespace", "metadata: {namespace: " + YamlText.of(namespace) + "}"));
    }

    /** Whether it is a list of objects, as {@code kubectl get} prints one. */
    public static boolean isList(Yaml object) {
        return kind(object).toLowerCase(Locale.ROOT).endsWith("list")
                && (object.has("items")
                        || kind(object).equals("List")
                        || (object.find("items").isPresent() && !object.has("spec")));
    }

    /** In a list of one kind, as the API server returns it, the items do not repeat their type. */
    private static List<Yaml> items(Yaml list) {
        var kind = kind(list).replaceFirst("List$", "");
        var type = "{apiVersion: %s, kind: %s}"
                .formatted(YamlText.of(list.textAt("apiVersion").orElse("")), YamlText.of(kind));
        return list.listAt("items").stream()
                .map(item -> kind.isEmpty() || !item.isMapping() || item.has("kind") || item.has("apiVersion")
                        ? item
                        : item.patched(Yaml.parse("type", type)))
                .toList();
    }

    /** The objects in documents, as kubectl reads them. Each list is replaced by its items. */
    public static List<Yaml> flatten(List<Yaml> objects) {
        return objects.stream()
                .map(Yaml::expanded)
                .flatMap(object -> isList(object) ? flatten(items(object)).stream() : Stream.of(object))
                .map(object -> object.is("", "metadata", "namespace")
                        ? object.patched(Yaml.parse("namespace", "metadata: {namespace: null}"))
                        : object)
                .toList();
    }

    /** The values in an object's spec, at any depth, whose keys match a regular expression. */
    public static Stream<Yaml> specValues(Yaml object, String keys) {
        var wanted = Pattern.compile(keys).asMatchPredicate();
        return object.at("spec").stream()
                .flatMap(KubeObjects::fields)
                .filter(field -> wanted.test(field.getKey()))
                .map(Map.Entry::getValue);
    }

    /** The entries of all mappings in a value, at any depth. */
    public static Stream<Map.Entry<String, Yaml>> fields(Yaml value) {
        return value.descendants().filter(Yaml::isMapping).flatMap(mapping -> mapping.map().entrySet().stream());
    }

    /** Whether kubectl reads the same from both, whatever their order of keys, their style, their quotes and their aliases. */
    public static boolean areEqual(Yaml one, Yaml other) {
        return content(one.expanded()).equals(content(other.expanded()));
    }

    private static Object content(Yaml value) {
        if (value.isMapping()) {
            return value.map().entrySet().stream()
                    .filter(entry -> entry.getValue().has())
                    .collect(Collectors.toMap(Map.Entry::getKey, entry -> content(entry.getValue())));
        }
        if (value.isList()) {
            return value.list().stream().map(KubeObjects::content).toList();
        }
        if (value.isPlain() && (value.isTrue() || value.isFalse())) {
            return value.isTrue();
        }
        if (value.isPlain() && OCTAL.matcher(value.text()).matches()) {
            return BigDecimal.valueOf(Long.parseLong(value.text().replace("o", ""), 8))
                    .stripTrailingZeros();
        }
        return value.isPlain() && DECIMAL.matcher(value.text()).matches()
                ? new BigDecimal(value.text()).stripTrailingZeros()
                : value.text();
    }
}
