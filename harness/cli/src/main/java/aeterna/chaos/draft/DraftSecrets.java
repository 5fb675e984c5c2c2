package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.manifest.ConfigReference;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Secrets and other objects that pods and clients need, and that the manifests lack. */
record DraftSecrets(CustomManifests manifests, Map<String, ManifestIndex> namespaces, String namespace) {
    private static final Pattern SECRET_SETTING =
            Pattern.compile("(?im)secret(?:[-_]?name)?[=\\n]([a-z0-9][a-z0-9.-]*)$");

    /** One sentence for each missing object. */
    List<String> missing(Map<String, DraftedClient> clients) {
        record Needed(String kind, String name) {}
        var users = new LinkedHashMap<Needed, String>();
        var generated = createdByHooks().or(generated()::contains);
        for (var object : manifests.objects()) {
            PodTemplates.workloadSpec(object).stream()
                    .flatMap(ConfigReference::required)
                    .filter(reference -> !generated.test(reference.name().text())
                            && !provided(reference.kind(), reference.name().text(), namespaceOf(object)))
                    .forEach(reference -> users.putIfAbsent(
                            new Needed(reference.kind(), reference.name().text()), KubeObjects.title(object)));
        }
        clients.forEach((name, client) -> client.settings()
                .textAt("secret")
                .filter(secret -> !generated.test(secret) && !provided("Secret", secret, namespace))
                .ifPresent(secret -> users.putIfAbsent(new Needed("Secret", secret), "the client " + name)));
        var remedy = manifests.haveOperators() || !manifests.ofKind("Job").isEmpty()
                ? ", unless an operator or a Job creates it."
                : ".";
        return users.entrySet().stream()
                .map(use -> use.getValue() + " needs the " + use.getKey().kind() + " '"
                        + use.getKey().name() + "', which the manifests lack. Add it"
                        + (use.getKey().kind().equals("Secret") ? " under 'secrets'" : "") + remedy)
                .toList();
    }

    /** The Secrets that the stack's own pods seem to create: a setting such as {@code --secret-name} names them, or a Job's Role does. */
    private Set<String> generated() {
        var inSettings = manifests.objects().stream()
                .flatMap(object -> PodTemplates.workloadSpec(object).stream())
                .flatMap(PodTemplates::allContainers)
                .flatMap(container ->
                        SECRET_SETTING.matcher(Containers.settings(container)).results())
                .map(found -> found.group(1));
        var inRoles = creatingRoles()
                .flatMap(role -> role.listAt("rules").stream())
                .flatMap(rule -> rule.textListAt("resourceNames").stream());
        return Stream.concat(inSettings, inRoles).collect(Collectors.toSet());
    }

    /** The Roles that let a Job create Secrets. */
    private Stream<Yaml> creatingRoles() {
        var hasJobs = !manifests.ofKind("Job").isEmpty();
        return manifests.ofKind("Role").stream()
                .filter(role -> hasJobs
                        && role.listAt("rules").stream()
                                .anyMatch(rule -> rule.textListAt("resources").contains("secrets")
                                        && rule.textListAt("verbs").contains("create")));
    }

    /** A hook whose Role names no Secret probably creates those that are named after its release. */
    private Predicate<String> createdByHooks() {
        var releases = creatingRoles()
                .filter(HelmHooks::isHook)
                .map(role -> firstWord(KubeObjects.name(role)))
                .collect(Collectors.toSet());
        return name -> releases.contains(firstWord(name));
    }

    private static String firstWord(String name) {
        return name.replaceFirst("-.*", "");
    }

    private String namespaceOf(Yaml object) {
        return object.textAt("metadata", "namespace").orElse(namespace);
    }

    private boolean provided(String kind, String name, String within) {
        var index = namespaces.get(within);
        // The testbed supplies PriorityClasses.
        return kind.equals("PriorityClass")
                || index.object(kind, name).isPresent()
                || (kind.equals("Secret")
                        && (index.certificate(name).isPresent()
                                || Stream.of(OperatorKind.values())
                                        .filter(known -> known.has(OperatorKind.KindTrait.STORES_DATA))
                                        .flatMap(known -> index.ofKind(known).stream())
                                        .anyMatch(resource -> DraftOperators.generates(resource, name))));
    }
}
