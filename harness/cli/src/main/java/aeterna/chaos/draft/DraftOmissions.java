package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.NamespaceIndex;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that a draft omits because only production can serve them, and the test Secrets that replace some of them.
 *
 * @param secrets by {@code NAME} in the stack's namespace, and otherwise by {@code NAMESPACE/NAME}
 */
record DraftOmissions(List<String> omitted, Map<String, Map<String, String>> secrets) {
    private static final Pattern SERVING_TYPE =
            Pattern.compile("(?i)route|gateway|ingress|proxy|service|cluster\\.|instance|server");
    private static final Pattern SERVING_KEY =
            Pattern.compile("\\b(image(Name)?|containers|services?|backend(Refs|s)?|targetRef)\"?:");

    /** The entries of {@code omit}. */
    static List<String> choose(ManifestModel model) {
        var objects = model.objects();
        var defined = objects.stream()
                .flatMap(object -> object.textAt("spec", "names", "kind").stream())
                .collect(Collectors.toSet());
        var unusable = unusable(model);
        if (!defined.contains("ObjectStore")) {
            unusable.addAll(archiveJobs(objects));
        }
        var byOmission = objects.stream()
                .collect(Collectors.partitioningBy(omittable(objects)
                        .and(object -> ProductionObjects.secretOf(object).isPresent()
                                || !defined.contains(KubeObjects.kind(object)))
                        .or(unusable::contains)));
        var kept = byOmission.get(false).stream()
                .flatMap(object -> Stream.of(KubeObjects.kind(object), KubeObjects.id(object)))
                .collect(Collectors.toSet());
        return byOmission.get(true).stream()
                // An entry applies to all namespaces. An encrypted Secret can never stay.
                .filter(object -> !kept.contains(KubeObjects.id(object)) || object.is("Secret", "kind"))
                .map(object -> object.is("Secret", "kind")
                                || unusable.contains(object)
                                || kept.contains(KubeObjects.kind(object))
                        ? KubeObjects.id(object)
                        : KubeObjects.kind(object))
                .distinct()
                .sorted()
                .toList();
    }

    /** Connectors with the objects that serve only them, and autoscalers that would stop every pod without production's metrics. */
    private static Set<Yaml> unusable(ManifestModel model) {
        var unusable = new HashSet<Yaml>();
        for (var pods : model.podControllers()) {
            var connector = !pods.containers().isEmpty()
                    && pods.containers().stream().allMatch(ProductionObjects::isConnector)
                    && model.podControllers().size() > 1;
            if (connector) {
                unusable.add(pods.object());
                Stream.of("Service", "PodDisruptionBudget")
                        .flatMap(kind -> model.selecting(kind, pods).stream())
                        .filter(object -> model.selected(object).size() == 1)
                        .forEach(unusable::add);
            }
            if (connector || pods.replicas() == 0) {
                pods.autoscalers().stream().map(model::definitionOf).forEach(unusable::add);
            }
        }
        unusable.removeIf(HelmHooks::isHook);
        return unusable;
    }

    /** The Jobs that use the login of an omitted ObjectStore. They would fail, which ends the deployment. */
    private static List<Yaml> archiveJobs(List<Yaml> objects) {
        var logins = objects.stream()
                .filter(omittable(objects).and(object -> object.is("ObjectStore", "kind")))
                .flatMap(store -> KubeObjects.specValues(store, "\\w+Credentials"))
                .flatMap(login -> login.descendants().map(key -> key.textsAt()))
                .collect(Collectors.toSet());
        return objects.stream()
                .filter(job -> job.is("Job", "kind") && !HelmHooks.isHook(job))
                .filter(job ->
                        KubeObjects.specValues(job, "secretKeyRef").anyMatch(key -> logins.contains(key.textsAt())))
                .toList();
    }

    /** @param chartValues the entries from which a HelmRelease reads values, by the Secret's name */
    static DraftOmissions of(
            List<Yaml> objects, List<String> omitted, String namespace, Map<String, Map<String, String>> chartValues) {
        var secrets = new TreeMap<String, Map<String, String>>();
        var kept = TestChanges.without(omitted, objects);
        var readers = new NamespaceIndex<Yaml>();
        kept.forEach(reader -> secretsReadBy(reader).distinct().forEach(name -> readers.add(name, reader, reader)));
        var deployed = kept.stream()
                .filter(object -> object.is("Secret", "kind"))
                .map(secret -> secretKey(KubeObjects.name(secret), secret, namespace))
                .collect(Collectors.toSet());
        for (var object : objects) {
            ProductionObjects.secretOf(object).ifPresent(name -> {
                // If only the Secret or only its reader names a namespace, production applies both to that one. A
                // testbed may not.
                var keys = readers.get(name, object)
                        .map(reader -> secretKey(name, reader, namespace))
                        .filter(key -> !deployed.contains(key))
                        .collect(Collectors.toCollection(HashSet::new));
                if (keys.isEmpty() || chartValues.containsKey(name)) {
                    keys.add(secretKey(name, object, namespace));
                }
                for (var key : keys) {
                    var entries = secrets.computeIfAbsent(key, any -> new TreeMap<>());
                    entries.putAll(entries(object));
                    entries.putAll(chartValues.getOrDefault(name, Map.of()));
                }
            });
        }
        for (var user : kept) {
            KubeObjects.specValues(user, "(?i)(?!configMap).*(secret|password|key).*")
                    .forEach(reference -> reference
                            .textAt("secretName")
                            .or(() -> reference.textAt("name"))
                            .map(name -> secrets.get(secretKey(name, user, namespace)))
                            .ifPresent(entries -> usedKeys(reference)
                                    .forEach(key -> entries.putIfAbsent(key, ProductionObjects.TEST_VALUE))));
        }
        return new DraftOmissions(omitted, secrets);
    }

    /** The texts in an object that may name a Secret. */
    static Stream<String> secretsReadBy(Yaml object) {
        return KubeObjects.specValues(object, "(?i).*secret.*")
                .flatMap(value -> value.textAt().or(() -> value.textAt("name")).stream());
    }

    /** The key under {@code secrets} for a Secret in an object's namespace. */
    static String secretKey(String name, Yaml near, String namespace) {
        var within = near.textAt("metadata", "namespace").orElse(namespace);
        return within.equals(namespace) ? name : within + "/" + name;
    }

    private static Stream<String> usedKeys(Yaml reference) {
        return Stream.concat(Stream.of(reference), reference.listAt("items").stream())
                .flatMap(entry -> entry.textAt("key").stream());
    }

    /** An API group stays as a whole, because a broker needs its topics, and a database its users. */
    private static Predicate<Yaml> omittable(List<Yaml> objects) {
        var needed = objects.stream()
                .filter(DraftOmissions::mayServeRequests)
                .map(KubeObjects::group)
                .collect(Collectors.toSet());
        return object -> ProductionObjects.includes(object)
                || (KubeObjects.isCustom(object) && !needed.contains(KubeObjects.group(object)));
    }

    /** Whether a custom resource's operator may run pods or route requests. A backup schedule, for example, does neither. */
    private static boolean mayServeRequests(Yaml object) {
        if (KubeObjects.group(object).equals("cert-manager.io")) {
            // Any other issuer proves a domain, or asks production's certificate authority.
            return object.has("spec", "selfSigned");
        }
        var type = KubeObjects.type(object);
        return KubeObjects.isCustom(object)
                && (PublishedOperator.defining(type).isPresent()
                        || OperatorKind.of(object) != OperatorKind.OTHER
                        || DataOwners.hasOperatorPods(object)
                        || SERVING_TYPE.matcher(type).find()
                        || SERVING_KEY
                                .matcher(object.atOrSelf("spec").document())
                                .find());
    }

    /** A template's literal parts stay, such as the host in a database's URL. */
    private static Map<String, String> entries(Yaml object) {
        var entries = new TreeMap<>(object.textsAt("spec", "target", "template", "data"));
        entries.replaceAll((key, text) -> text.replaceAll("(?s)\\{\\{.*?}}", ProductionObjects.TEST_VALUE));
        if (entries.isEmpty() || object.is("Merge", "spec", "target", "template", "mergePolicy")) {
            Stream.concat(
                            object.listAt("spec", "data").stream().flatMap(entry -> entry.textAt("secretKey").stream()),
                            Stream.of(
                                            object.textsAt("spec", "encryptedData"),
                                            object.textsAt("data"),
                                            object.textsAt("stringData"))
                                    .flatMap(data -> data.keySet().stream()))
                    .forEach(key -> entries.putIfAbsent(key, ProductionObjects.TEST_VALUE));
        }
        return entries;
    }

    /** The objects that would be deployed. */
    List<Yaml> appliedTo(List<Yaml> objects, String namespace) {
        return Stream.concat(
                        TestChanges.without(omitted, objects).stream(),
                        secrets.entrySet().stream()
                                .map(secret -> Yaml.parse(
                                        "secrets", TestChanges.secret(secret.getKey(), namespace, secret.getValue()))))
                .toList();
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        if (!omitted.isEmpty()) {
            lines.add("omit: " + StackDraft.list(omitted) + "  # guessed: only production can serve these");
        }
        if (!secrets.isEmpty()) {
            lines.add("secrets:  # guessed: the keys that the manifests show, with test values");
        }
        secrets.forEach((name, entries) -> lines.add("  " + YamlText.of(name) + ": " + YamlText.of(entries)));
        return lines;
    }
}
