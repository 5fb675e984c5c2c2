package aeterna.chaos.own;

import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.own.DeployStep.ApplyStep;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stack.ObjectId;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The objects of one source in a {@code deploy} list.
 *
 * @param namespace the stack's namespace
 * @param objects in source order; those that belong in a namespace other than the stack's name it
 */
record RenderedSource(ApplyStep step, String namespace, List<Yaml> objects) implements RenderedStep {
    static final Set<String> WEBHOOKS = Set.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");

    /** @param earlier the sources that are deployed before it, whose APIs a chart sees */
    static RenderedSource of(
            ApplyStep step,
            String stack,
            String namespace,
            Programs programs,
            RemoteManifests remote,
            List<RenderedSource> earlier) {
        var deployed =
                earlier.stream().flatMap(source -> source.objects().stream()).toList();
        var objects = step
                .source()
                .map(source -> source.objects(
                        programs, step.release().orElse(stack), step.namespace().orElse(namespace), deployed))
                .orElseGet(() -> downloaded(step.place(), remote))
                .stream()
                .filter(ManifestSource::isInstalled)
                .map(RenderedSource::identified)
                .map(object -> step.namespace()
                        .map(other -> OwnManifests.inNamespace(object, other))
                        .orElse(object))
                .toList();
        var known = objects.stream()
                .filter(object -> !HelmHooks.isHook(object) && !isTask(object))
                .map(RenderedSource::key)
                .toList();
        step.waitFor().forEach((key, condition) -> {
            if (!known.contains(key)) {
                throw condition.problem(
                        "'waitFor' names " + key + ", which is not in this source or is a Job or a hook",
                        Nearest.remedy(key, known));
            }
        });
        return new RenderedSource(step, namespace, objects);
    }

    static List<RenderedSource> among(List<RenderedStep> steps) {
        return steps.stream()
                .filter(RenderedSource.class::isInstance)
                .map(RenderedSource.class::cast)
                .toList();
    }

    private static List<Yaml> downloaded(Yaml url, RemoteManifests remote) {
        String text;
        try {
            text = remote.text(url.text());
        } catch (Problem unavailable) {
            throw url.problem(unavailable.getMessage(), unavailable.remedy());
        }
        var objects = ManifestSource.apart(Yaml.parseAll(url.text(), text)).stream()
                .filter(object -> object.at("kind").isPresent())
                .toList();
        if (objects.isEmpty()) {
            throw url.problem(url.text() + " contains no Kubernetes manifests", "Specify the URL of the raw file.");
        }
        return objects;
    }

    /** Server-side apply needs a name, and hooks often have only a {@code generateName}. */
    private static Yaml identified(Yaml object) {
        var prefix = object.textAt("metadata", "generateName").filter(text -> text.matches("[a-z0-9.-]+"));
        if (object.textAt("apiVersion").isEmpty()
                || OwnManifests.kind(object).isEmpty()
                || (OwnManifests.name(object).isEmpty() && prefix.isEmpty())) {
            throw object.problem("an object needs apiVersion, kind and metadata.name", "Fix the manifest.");
        }
        return OwnManifests.name(object).isEmpty()
                ? object.patched(Yaml.parse("name", "metadata: {name: " + prefix.orElseThrow() + "chaos}"))
                : object;
    }

    /** How {@code waitFor} names an object. */
    static String key(Yaml object) {
        return OwnManifests.kind(object) + "/" + OwnManifests.name(object);
    }

    ObjectId id(Yaml object) {
        return new ObjectId(
                object.textAt("apiVersion").orElse(""),
                OwnManifests.kind(object),
                OwnManifests.isClusterScoped(object)
                        ? ""
                        : object.textAt("metadata", "namespace").orElse(namespace),
                OwnManifests.name(object));
    }

    /** Whether an object runs to completion: a Job that is not suspended, or a Pod that is a hook. */
    static boolean isTask(Yaml object) {
        return switch (OwnManifests.kind(object)) {
            case "Job" ->
                object.textAt("apiVersion").orElse("").startsWith("batch/")
                        && !object.textAt("spec", "suspend").orElse("").equals("true");
            case "Pod" -> HelmHooks.isHook(object);
            default -> false;
        };
    }

    /** Namespaces and CRDs, which are applied first even if they are hooks. */
    List<Yaml> definitions() {
        return objects.stream().filter(RenderedSource::isDefinition).toList();
    }

    private static boolean isDefinition(Yaml object) {
        return DeploymentPreflight.FIRST.contains(OwnManifests.kind(object));
    }

    List<Yaml> hooks(String event) {
        return HelmHooks.of(event, inInstallOrder());
    }

    /** What is applied between the pre-install and the post-install hooks. */
    List<Yaml> resources() {
        return inInstallOrder().stream()
                .filter(object -> !HelmHooks.isHook(object))
                .toList();
    }

    List<Yaml> inStackNamespace() {
        return resources().stream()
                .filter(object -> id(object).namespace().equals(namespace))
                .toList();
    }

    /** A webhook would reject the pods that serve it if it came before them, and custom resources must pass through it. */
    private List<Yaml> inInstallOrder() {
        return objects.stream()
                .filter(object -> !isDefinition(object))
                .sorted(Comparator.comparing((Yaml object) -> id(object).isCustom())
                        .thenComparing(object -> WEBHOOKS.contains(OwnManifests.kind(object)))
                        .thenComparing(object -> OwnManifests.pods(object).isPresent()))
                .toList();
    }

    @Override
    public Yaml place() {
        return step.place();
    }

    @Override
    public Optional<Duration> timeout() {
        return step.timeout();
    }

    /** Any object may affect a Job or a hook. A chart may generate new passwords, but a database keeps its first one. */
    @Override
    public Optional<String> fingerprint() {
        var once = objects.stream().anyMatch(object -> isTask(object) || HelmHooks.isHook(object));
        var chart = step.source()
                .filter(source -> source.kind() == ManifestSource.Kind.HELM)
                .isPresent();
        return Optional.of(objects.stream()
                        .filter(object -> once
                                ? !isDefinition(object)
                                : chart && OwnManifests.kind(object).equals("Secret"))
                        .map(Yaml::document)
                        .collect(Collectors.joining()))
                .filter(text -> !text.isEmpty())
                .map(DigestUtils::sha256Hex);
    }
}
