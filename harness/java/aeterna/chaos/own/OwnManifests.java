package aeterna.chaos.own;

import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Objections;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The manifests of a custom stack.
 *
 * @param objects the objects, in source order
 * @param steps the entries of a {@code deploy} list, which contain the same objects; empty for a single source
 * @param substitutes the images that the steps run, by the reference in the manifests
 */
public record OwnManifests(List<Yaml> objects, List<RenderedStep> steps, Map<String, String> substitutes) {
    private static final List<String> CONTAINERS = List.of("initContainers", "containers");

    /** As kustomize writes one: no vowels, and no digits that look like letters. */
    private static final String CHECKSUM = "-[24-9bcdfghkmt]{10}";

    /** Kinds whose objects are in no namespace, beside those whose names begin with Cluster. */
    private static final Set<String> IN_NO_NAMESPACE = Set.of(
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

    public OwnManifests {
        objects = List.copyOf(objects);
        steps = List.copyOf(steps);
        substitutes = Map.copyOf(substitutes);
    }

    /** Objects that are applied all at once. */
    public OwnManifests(List<Yaml> objects) {
        this(objects, List.of(), Map.of());
    }

    /** A copy whose steps run other images, by the reference in the manifests. */
    public OwnManifests withImages(Map<String, String> replaced) {
        return new OwnManifests(objects, steps, replaced);
    }

    /**
     * Reads or renders the manifests that a stack file refers to. A stack that is already deployed has none.
     *
     * @throws Problem with every client whose Service or port is not among them
     */
    public static OwnManifests of(StackFile file, Programs programs) {
        return of(file, programs, RemoteManifests::download);
    }

    /** The same with another way to read URLs. */
    public static OwnManifests of(StackFile file, Programs programs, RemoteManifests remote) {
        var manifests = file.source()
                .map(source -> new SourceRenderer(file.name(), file.namespace(), programs, remote).render(source))
                .orElseGet(() -> new OwnManifests(List.of()));
        if (file.source().isPresent()) {
            var objections = new Objections();
            new NodePorts(manifests, file.clients()).objectTo(objections);
            // An operator or a command may create Services that no manifest has.
            if (!manifests.haveOperators() && manifests.steps.stream().noneMatch(SetupCommand.class::isInstance)) {
                file.clients().forEach(client -> manifests.demandServiceOf(client, file.namespace(), objections));
            }
            objections.raise(file.location(), "does not match its manifests", "Fix the stack file or the manifests.");
        }
        return manifests;
    }

    private void demandServiceOf(ClientSpec client, String stackNamespace, Objections objections) {
        var namespace = client.namespace(stackNamespace);
        var here = new OwnManifests(objects.stream()
                .filter(object -> object.textAt("metadata", "namespace")
                        .orElse(stackNamespace)
                        .equals(namespace))
                .toList());
        // Every cluster has Services in these namespaces.
        if (client.connection().namespace().isPresent()
                && namespace.matches("default|kube-system")
                && here.service(client.service()).isEmpty()) {
            return;
        }
        here.service(client.service())
                .ifPresentOrElse(
                        service -> objections.reading(() -> StackObjects.port(client, service)),
                        () -> objections.add(
                                client.place(),
                                "the manifests have no Service '" + client.service() + "' in the namespace "
                                        + namespace,
                                service(client.service())
                                        .map(service -> service.textAt("metadata", "namespace")
                                                .orElse(stackNamespace))
                                        .map(other -> "It is in " + other + ". Use " + client.service() + "." + other
                                                + ", or set namespace: " + other + ".")
                                        .orElseGet(() -> Nearest.remedy(client.service(), here.services()))));
    }

    /** The objects that name this namespace, or none. */
    OwnManifests in(String namespace) {
        return new OwnManifests(objects.stream()
                .filter(object ->
                        object.textAt("metadata", "namespace").orElse(namespace).equals(namespace))
                .toList());
    }

    /** Reads or renders a source, with the name as Helm release and namespace. */
    public static OwnManifests of(ManifestSource source, String name, Programs programs) {
        return new SourceRenderer(name, name, programs, RemoteManifests::download).render(source);
    }

    /** Parses a YAML text; {@code place} names it in errors. */
    public static OwnManifests parse(String place, String text) {
        return new OwnManifests(ManifestSource.apart(Yaml.parseAll(place, text)));
    }

    /** The names of the Deployments and StatefulSets in the stack's namespace. */
    public List<String> controllers() {
        return workloads().named(Set.of("Deployment", "StatefulSet"));
    }

    /** The names of the Deployments in the stack's namespace. */
    public List<String> deployments() {
        return workloads().named(Set.of("Deployment"));
    }

    private OwnManifests workloads() {
        return steps.isEmpty()
                ? this
                : new OwnManifests(RenderedSource.among(steps).stream()
                        .flatMap(source -> source.inStackNamespace().stream())
                        .toList());
    }

    private List<String> named(Set<String> kinds) {
        return objects.stream()
                .filter(object -> kinds.contains(kind(object)))
                .flatMap(object -> object.textAt("metadata", "name").stream())
                .sorted()
                .toList();
    }

    /** A client with its Secret's name as it is there: kustomize puts a checksum behind the names of those that it makes. */
    ClientSpec fitted(ClientSpec client) {
        var secrets = names("Secret");
        return client.withSecrets(reference -> {
            var namespace = reference.substring(0, reference.indexOf('/') + 1);
            var name = reference.substring(namespace.length());
            var pattern = "\\Q" + name.replaceFirst(CHECKSUM + "$", "") + "\\E" + CHECKSUM;
            var made =
                    secrets.stream().filter(secret -> secret.matches(pattern)).toList();
            return made.size() == 1 && !secrets.contains(name) ? namespace + made.get(0) : reference;
        });
    }

    /** Those of one kind. */
    List<Yaml> ofKind(String kind) {
        return objects.stream().filter(object -> kind(object).equals(kind)).toList();
    }

    /** What those of one kind are called. */
    List<String> names(String kind) {
        return named(Set.of(kind));
    }

    /** What an object is called; empty when it has no name. */
    static String name(Yaml object) {
        return object.textAt("metadata", "name").orElse("");
    }

    /** An object in a sentence. */
    static String title(Yaml object) {
        return "the " + kind(object) + " '" + name(object) + "'";
    }

    /** True when one of them is for an operator, which may make further Services. */
    boolean haveOperators() {
        return objects.stream()
                .flatMap(object -> object.textAt("apiVersion").stream())
                .anyMatch(version -> version.contains(".") && !version.contains(".k8s.io/"));
    }

    /** The Service of that name, as it is written. */
    Optional<Yaml> service(String name) {
        return ofKind("Service").stream()
                .filter(object -> name(object).equals(name))
                .findFirst();
    }

    /** The image references of all containers, as written, and those that custom resources name. */
    public Set<String> images() {
        var images = new TreeSet<String>();
        objects.forEach(object -> CONTAINERS.forEach(kind -> containers(object, kind)
                .forEach(container -> container.textAt("image").ifPresent(images::add))));
        objects.forEach(object -> images.addAll(OperatorImages.in(object)));
        return images;
    }

    private static List<Yaml> containers(Yaml object, String kind) {
        return pods(object).map(pod -> pod.listAt(kind)).orElse(List.of());
    }

    /** The pods that an object makes, as it describes them. */
    static Optional<Yaml> pods(Yaml object) {
        return podSpec(object).flatMap(path -> object.at(path.toArray(String[]::new)));
    }

    /** Where an object describes the pods that it makes; empty when it makes none. */
    private static Optional<List<String>> podSpec(Yaml object) {
        return switch (kind(object)) {
            case "Pod" -> Optional.of(List.of("spec"));
            case "CronJob" -> Optional.of(List.of("spec", "jobTemplate", "spec", "template", "spec"));
            case "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job" ->
                Optional.of(List.of("spec", "template", "spec"));
            default -> Optional.empty();
        };
    }

    /**
     * What is applied, one text for each object.
     *
     * @param namespace where those are that name none
     * @param replaced images that others stand in for, by what is written
     */
    List<String> texts(String namespace, Map<String, String> replaced) {
        return objects.stream()
                .sorted(Comparator.comparingInt(object -> DeploymentPreflight.FIRST.contains(kind(object)) ? 0 : 1))
                .map(object -> text(object, namespace, replaced))
                .toList();
    }

    /** One of them as it is applied. */
    static String text(Yaml object, String namespace, Map<String, String> replaced) {
        return OperatorImages.replaced(inNamespace(withImages(object, replaced), namespace), replaced);
    }

    /** The object with that namespace, unless it names one or is cluster-scoped. */
    static Yaml inNamespace(Yaml object, String namespace) {
        return object.textAt("metadata", "namespace").isPresent() || isClusterScoped(object)
                ? object
                : object.patched(
                        Yaml.parse("namespace", "metadata: {namespace: " + DraftClient.scalar(namespace) + "}"));
    }

    /** The nodes have these images already, so a restarted container need not ask a registry. */
    private static Yaml withImages(Yaml object, Map<String, String> replaced) {
        var changed = object;
        for (var kind : CONTAINERS) {
            var others = containers(object, kind).stream()
                    .filter(container -> container
                            .textAt("image")
                            .filter(replaced::containsKey)
                            .isPresent())
                    .map(container -> "{name: \"%s\", image: \"%s\", imagePullPolicy: IfNotPresent}"
                            .formatted(
                                    container.textAt("name").orElse(""),
                                    replaced.get(container.textAt("image").orElseThrow())))
                    .toList();
            if (!others.isEmpty()) {
                changed = changed.patched(Yaml.parse("images", "{" + kind + ": [" + String.join(", ", others) + "]}")
                        .under(podSpec(object).orElseThrow().toArray(String[]::new)));
            }
        }
        return changed;
    }

    static boolean isClusterScoped(Yaml object) {
        var kind = kind(object);
        return IN_NO_NAMESPACE.contains(kind) || kind.matches("Cluster[A-Z].*");
    }

    /** What an object is; empty when it does not say so. */
    static String kind(Yaml object) {
        return object.textAt("kind").orElse("");
    }

    /** Every Service that there is, by name. */
    List<String> services() {
        return named(Set.of("Service"));
    }
}
