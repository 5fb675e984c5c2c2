package aeterna.chaos.custom.deploy;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.DeploySpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The manifests of a custom stack.
 *
 * @param objects the objects, in source order
 * @param steps the entries of {@code deploy}, which contain the same objects
 * @param substitutes the images that the steps run, by the reference in the manifests
 * @param changes what the experiments apply later
 */
public record CustomManifests(
        List<Yaml> objects, List<RenderedStep> steps, Map<String, String> substitutes, List<RenderedChange> changes) {

    /** The hash suffix of a name that Kustomize generates. */
    private static final String CHECKSUM = "-[24-9bcdfghkmt]{10}";

    public CustomManifests {
        objects = List.copyOf(objects);
        steps = List.copyOf(steps);
        substitutes = Map.copyOf(substitutes);
    }

    static CustomManifests ofSteps(List<RenderedStep> steps) {
        return new CustomManifests(RenderedSource.objectsOf(RenderedSource.among(steps)), steps, Map.of(), List.of());
    }

    /** Objects without deployment steps. */
    public CustomManifests(List<Yaml> objects) {
        this(objects, List.of(), Map.of(), List.of());
    }

    /** A copy whose steps run other images, by the reference in the manifests. */
    public CustomManifests withImages(Map<String, String> replaced) {
        return new CustomManifests(objects, steps, replaced, changes);
    }

    /**
     * A copy with a fix, which the experiments' changes keep.
     *
     * @throws Problem if a patch does not fit
     */
    public CustomManifests patched(ManifestPatches fix) {
        var fixed = fix.appliedTo(steps);
        var sources = RenderedSource.among(fixed);
        var kept = changes.stream().map(change -> change.keeping(fix, sources)).toList();
        return new CustomManifests(RenderedSource.objectsOf(sources), fixed, substitutes, kept);
    }

    /** Everything that may run during the experiments, and so needs its images. */
    CustomManifests includingChanges() {
        var all = Stream.concat(objects.stream(), changes.stream().flatMap(RenderedChange::imageUsers));
        return new CustomManifests(all.toList(), steps, substitutes, List.of());
    }

    /**
     * Reads or renders the manifests that a stack file refers to. A stack that is already deployed has none.
     *
     * @throws Problem with every client whose Service or port is not among them
     */
    public static CustomManifests of(StackFile file, Programs programs) {
        return of(file, programs, RemoteManifests::download);
    }

    /** The same with another way to read URLs. */
    public static CustomManifests of(StackFile file, Programs programs, RemoteManifests remote) {
        var deployed = deployed(file, programs, remote);
        var renderer = new ChangeRenderer(file, RenderedSource.among(deployed.steps), programs, remote);
        return new CustomManifests(deployed.objects, deployed.steps, Map.of(), renderer.all());
    }

    private static CustomManifests deployed(StackFile file, Programs programs, RemoteManifests remote) {
        if (file.source().isEmpty()) {
            return new CustomManifests(List.of());
        }
        var manifests = new SourceRenderer(file.name(), file.namespace(), programs, remote)
                .render(file.source().get());
        var errors = new ValidationErrors();
        new NodePorts(manifests, file.clients()).objectTo(errors);
        if (!manifests.mayCreateOthers()) {
            file.clients().forEach(client -> manifests.requireServiceOf(client, file.namespace(), errors));
        }
        errors.throwIfAny(file.location(), "does not match its manifests", "Fix the stack file or the manifests.");
        return manifests;
    }

    private void requireServiceOf(ClientSpec client, String stackNamespace, ValidationErrors errors) {
        var namespace = client.namespace(stackNamespace);
        var here = filter(object ->
                object.textAt("metadata", "namespace").orElse(stackNamespace).equals(namespace));
        // Every cluster has Services in these namespaces.
        if (client.otherNamespace().isPresent()
                && namespace.matches("default|kube-system")
                && here.service(client.service()).isEmpty()) {
            return;
        }
        here.service(client.service())
                .ifPresentOrElse(
                        service -> errors.reading(() -> client.serviceRef().port(service)),
                        () -> errors.add(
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
    public CustomManifests in(String namespace) {
        return filter(object ->
                object.textAt("metadata", "namespace").orElse(namespace).equals(namespace));
    }

    CustomManifests filter(Predicate<Yaml> selected) {
        return new CustomManifests(objects.stream().filter(selected).toList());
    }

    /** Reads or renders a source, with the name as Helm release and namespace. */
    public static CustomManifests of(DeploySpec source, String name, Programs programs) {
        return new SourceRenderer(name, name, programs, RemoteManifests::download).render(source);
    }

    /** The same for each source, with all of its objects. */
    public static List<RenderedSource> sources(
            DeploySpec deploy, String name, Programs programs, RemoteManifests remote) {
        return RenderedSource.among(
                new SourceRenderer(name, name, programs, remote).unchanged(deploy.steps(), deploy.changes()));
    }

    /** Parses a YAML text; {@code place} names it in errors. */
    public static CustomManifests parse(String place, String text) {
        return new CustomManifests(KubeObjects.flatten(Yaml.parseAll(place, text)));
    }

    /** The names of the Deployments and StatefulSets in the stack's namespace. */
    public List<String> controllers() {
        return workloads().names("Deployment", "StatefulSet");
    }

    /** The names of the Deployments in the stack's namespace. */
    public List<String> deployments() {
        return workloads().names("Deployment");
    }

    /** Whether the sources are installed in order, as opposed to all at once. */
    public boolean ordered() {
        return !steps.isEmpty() && RenderedSource.among(steps).stream().allMatch(RenderedSource::ordered);
    }

    /** The objects in the stack's namespace, without the hooks that run during the installation. */
    CustomManifests workloads() {
        return steps.isEmpty()
                ? this
                : new CustomManifests(RenderedSource.among(steps).stream()
                        .flatMap(source -> source.inStackNamespace().stream())
                        .toList());
    }

    List<String> names(String... kinds) {
        return objects.stream()
                .filter(object -> List.of(kinds).contains(KubeObjects.kind(object)))
                .flatMap(object -> object.textAt("metadata", "name").stream())
                .sorted()
                .toList();
    }

    /** Resolves a client's Secret names to those with Kustomize's hash suffix. */
    public ClientSpec fitted(ClientSpec client) {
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

    public List<Yaml> ofKind(String kind) {
        return objects.stream()
                .filter(object -> KubeObjects.kind(object).equals(kind))
                .toList();
    }

    /** Whether there is a custom resource, whose operator may create more Services. */
    public boolean haveOperators() {
        return objects.stream().anyMatch(KubeObjects::isCustom);
    }

    /** Whether a pod may have a role that lets it create objects. */
    public boolean grantRoles() {
        return !ofKind("RoleBinding").isEmpty() || !ofKind("ClusterRoleBinding").isEmpty();
    }

    /** Whether an operator or a command may create objects that no manifest has. */
    public boolean mayCreateOthers() {
        return haveOperators() || steps.stream().anyMatch(SetupCommand.class::isInstance);
    }

    Optional<Yaml> service(String name) {
        return ofKind("Service").stream()
                .filter(object -> KubeObjects.name(object).equals(name))
                .findFirst();
    }

    /** The image references of all containers, as written, and those that custom resources name. */
    public Set<String> images() {
        var images = new TreeSet<String>();
        objects.stream()
                .flatMap(object -> PodTemplates.workloadSpec(object).stream())
                .flatMap(PodTemplates::allContainers)
                .forEach(container -> container.textAt("image").ifPresent(images::add));
        objects.forEach(object -> images.addAll(OperatorImages.in(object)));
        return images;
    }

    /** The text to apply for an object, with its namespace and substitute images. */
    static String text(Yaml object, String namespace, Map<String, String> replaced) {
        return prepared(object, namespace, replaced).document();
    }

    /** The same, parsed. */
    static Yaml prepared(Yaml object, String namespace, Map<String, String> replaced) {
        return KubeObjects.inNamespace(withImages(object, replaced), namespace);
    }

    /** The object with substitute images. */
    static Yaml withImages(Yaml object, Map<String, String> replaced) {
        return OperatorImages.replaced(withContainerImages(object, replaced), replaced);
    }

    /** The nodes have these images already, so a restarted container need not ask a registry. */
    private static Yaml withContainerImages(Yaml object, Map<String, String> replaced) {
        var changed = object;
        for (var kind : List.of("initContainers", "containers")) {
            var others = PodTemplates.workloadSpec(object).stream()
                    .flatMap(pod -> pod.listAt(kind).stream())
                    .filter(container -> container
                            .textAt("image")
                            .filter(replaced::containsKey)
                            .isPresent())
                    .map(container -> "{name: %s, image: %s, imagePullPolicy: IfNotPresent}"
                            .formatted(
                                    YamlText.of(container.textAt("name").orElse("")),
                                    YamlText.of(replaced.get(
                                            container.textAt("image").orElseThrow()))))
                    .toList();
            if (!others.isEmpty()) {
                changed = changed.patched(Yaml.parse("images", "{" + kind + ": [" + String.join(", ", others) + "]}")
                        .under("spec")
                        .under(PodTemplates.path(object)));
            }
        }
        return changed;
    }

    /** The names of all Services. */
    public List<String> services() {
        return names("Service");
    }

    /** The Helm hooks that an upgrade or a rollback runs, in charts and in rendered manifests. */
    public CustomManifests upgradeHooks() {
        var sources = RenderedSource.among(steps);
        return new CustomManifests(sources.stream()
                .flatMap(source -> source.isChart()
                        ? source
                                .upgradeChart()
                                .upgraded(
                                        source.programs(),
                                        source.release(),
                                        source.releaseNamespace(),
                                        source.earlierAmong(sources))
                                .stream()
                        : source.upgradeHooks().stream())
                .filter(HelmHooks::isAnyHook)
                .toList());
    }
}
