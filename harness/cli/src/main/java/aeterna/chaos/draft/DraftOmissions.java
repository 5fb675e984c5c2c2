package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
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

    /** @param chartValues the entries from which a HelmRelease reads values, by the Secret's name */
    static DraftOmissions of(List<Yaml> objects, String namespace, Map<String, Map<String, String>> chartValues) {
        var defined = objects.stream()
                .flatMap(object -> object.textAt("spec", "names", "kind").stream())
                .collect(Collectors.toSet());
        var used = objects.stream()
                .flatMap(object -> PodTemplates.workloadSpec(object).stream())
                .flatMap(PodTemplates::allContainers)
                .flatMap(container -> container.listAt("env").stream())
                .flatMap(variable -> variable.at("valueFrom", "secretKeyRef").stream())
                .collect(Collectors.groupingBy(
                        reference -> reference.textAt("name").orElse("")));
        var omitted = new TreeSet<String>();
        var secrets = new TreeMap<String, Map<String, String>>();
        var byOmission = objects.stream().collect(Collectors.partitioningBy(omittable(objects)));
        var keptKinds = byOmission.get(false).stream().map(KubeObjects::kind).collect(Collectors.toSet());
        for (var object : byOmission.get(true)) {
            var secret = ProductionObjects.secretOf(object);
            if (secret.isPresent() || !defined.contains(KubeObjects.kind(object))) {
                var shared = object.is("Secret", "kind") || keptKinds.contains(KubeObjects.kind(object));
                omitted.add(shared ? KubeObjects.id(object) : KubeObjects.kind(object));
            }
            secret.ifPresent(name -> {
                var within = object.textAt("metadata", "namespace").orElse(namespace);
                var entries = secrets.computeIfAbsent(
                        within.equals(namespace) ? name : within + "/" + name, any -> new TreeMap<>());
                used.getOrDefault(name, List.of())
                        .forEach(reference -> entries.put(reference.get("key").text(), ProductionObjects.TEST_VALUE));
                entries.putAll(entries(object));
                entries.putAll(chartValues.getOrDefault(name, Map.of()));
            });
        }
        return new DraftOmissions(List.copyOf(omitted), secrets);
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
                        objects.stream().filter(object -> !TestChanges.isAmong(object, omitted)),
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
