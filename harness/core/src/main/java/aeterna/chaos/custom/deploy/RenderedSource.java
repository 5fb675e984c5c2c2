package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.change.HelmRelease;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.manifest.gitops.GitOpsPart;
import aeterna.chaos.manifest.gitops.SyncRules;
import aeterna.chaos.manifest.gitops.UpgradeSettings;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The objects of one source under {@code deploy}.
 *
 * @param release the name of a chart's release
 * @param namespace the stack's namespace
 * @param objects in source order; those that belong in a namespace other than the stack's name it
 * @param laterHooks the Helm hooks of rendered manifests that only an upgrade or a rollback runs
 * @param ordered false if the objects are applied all at once; Jobs and hooks are then ordinary objects
 * @param patches the fix that the objects already have. Helm renders a chart again, so it needs them too
 */
public record RenderedSource(
        ApplyStep step,
        Programs programs,
        String release,
        String namespace,
        List<Yaml> objects,
        List<Yaml> laterHooks,
        boolean ordered,
        ManifestPatches patches,
        TestChanges changes)
        implements RenderedStep {
    static final Set<String> WEBHOOKS = Set.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");

    RenderedSource(
            ApplyStep step, Programs programs, String release, String namespace, List<Yaml> objects, boolean ordered) {
        this(
                step,
                programs,
                release,
                namespace,
                objects.stream().filter(HelmHooks::isInstalled).toList(),
                step.isChart()
                        ? List.of()
                        : objects.stream().filter(RenderedSource::isLaterHook).toList(),
                ordered,
                ManifestPatches.NONE,
                TestChanges.NONE);
    }

    private static boolean isLaterHook(Yaml object) {
        return !HelmHooks.isInstalled(object) && HelmHooks.isUpgraded(object);
    }

    /**
     * Renders one source.
     *
     * @param earlier the sources that are deployed before it, whose APIs a chart sees
     */
    static RenderedSource of(
            ApplyStep step,
            String stack,
            String namespace,
            Programs programs,
            RemoteManifests remote,
            List<RenderedSource> earlier) {
        var objects = step
                .source()
                .map(source -> source.withAllHooks(
                        programs, step.release().orElse(stack), step.namespace().orElse(namespace), objectsOf(earlier)))
                .or(() -> step.part().map(GitOpsPart::objects))
                .orElseGet(() -> downloaded(step.place(), remote))
                .stream()
                .filter(object -> HelmHooks.isInstalled(object) || isLaterHook(object))
                .filter(object -> step.isChart() || ArgoHooks.isSynced(object))
                .map(RenderedSource::identified)
                .map(object -> step.namespace()
                        .map(other -> KubeObjects.inNamespace(object, other))
                        .orElse(object))
                .toList();

        return new RenderedSource(step, programs, step.release().orElse(stack), namespace, objects, true);
    }

    /** The same source with other objects. */
    RenderedSource with(List<Yaml> others) {
        var placed = others.stream()
                .map(object -> KubeObjects.inNamespace(object, releaseNamespace()))
                .toList();
        return new RenderedSource(step, programs, release, namespace, placed, laterHooks, ordered, patches, changes);
    }

    /** The same source with a fix. */
    RenderedSource patched(ManifestPatches fix) {
        return new RenderedSource(
                step,
                programs,
                release,
                namespace,
                fix.appliedTo(objects, releaseNamespace()),
                laterHooks,
                ordered,
                fix,
                changes);
    }

    /** The same source without the objects that the stack file omits. */
    RenderedSource changed(TestChanges by) {
        var kept = TestChanges.without(by.omitted(), objects);
        return new RenderedSource(
                step,
                programs,
                release,
                namespace,
                kept,
                TestChanges.without(by.omitted(), laterHooks),
                ordered,
                patches,
                by);
    }

    /** GitOps controllers deploy side by side, so a part's pods may need a later part. An operator must still come first. */
    boolean blocksNext() {
        return step.part().map(GitOpsPart::awaited).orElse(true)
                || objects.stream()
                        .map(KubeObjects::kind)
                        .anyMatch(kind -> WEBHOOKS.contains(kind) || kind.equals("CustomResourceDefinition"));
    }

    boolean isPatched() {
        return !patches.equals(ManifestPatches.NONE);
    }

    /** Whether a fix can change that object. Helm 3 passes neither hooks nor CRDs to a post-renderer. */
    boolean has(ObjectId id) {
        return (isChart() ? resources() : objects).stream().map(this::id).anyMatch(id::isSameAs);
    }

    String releaseNamespace() {
        return step.namespace().orElse(namespace);
    }

    /** Creates the namespace that the entry names, if it is missing. */
    void createNamespace(Cluster cluster) {
        step.namespace()
                .filter(name -> cluster.namespaceAnnotations(name).isEmpty())
                .ifPresent(name -> cluster.apply(ObjectId.ofNamespace(name).manifest()));
    }

    /** The chart's release on a testbed. */
    HelmRelease on(Testbed testbed, Duration hookTimeout) {
        return new HelmRelease(programs, testbed, release, releaseNamespace(), hookTimeout, step.helmWaits());
    }

    static List<RenderedSource> among(List<RenderedStep> steps) {
        return steps.stream()
                .filter(RenderedSource.class::isInstance)
                .map(RenderedSource.class::cast)
                .toList();
    }

    static List<Yaml> objectsOf(List<RenderedSource> sources) {
        return sources.stream().flatMap(source -> source.objects.stream()).toList();
    }

    /** The objects of those sources that are deployed before this one. */
    List<Yaml> earlierAmong(List<RenderedSource> sources) {
        return objectsOf(sources.subList(0, sources.indexOf(this)));
    }

    private static List<Yaml> downloaded(Yaml url, RemoteManifests remote) {
        String text;
        try {
            text = remote.text(url.text());
        } catch (Problem unavailable) {
            throw url.problem(unavailable.getMessage(), unavailable.remedy());
        }
        var objects = KubeObjects.flatten(Yaml.parseAll(url.text(), text)).stream()
                .filter(object -> object.at("kind").isPresent())
                .toList();
        if (objects.isEmpty()) {
            throw url.problem(url.text() + " contains no Kubernetes manifests", "Specify the URL of the raw file.");
        }
        return objects;
    }

    /** Server-side apply needs a name, and hooks often have only a {@code generateName}. */
    static Yaml identified(Yaml object) {
        if (KubeObjects.name(object).contains("${")) {
            throw object.problem(
                    "the name of " + KubeObjects.title(object) + " has a variable that nothing replaces",
                    "Specify the Flux Kustomization that defines it. If a plugin or a script replaces it, specify that program's output.");
        }
        var prefix = object.textAt("metadata", "generateName").filter(text -> text.matches("[a-z0-9.-]+"));
        if (object.textAt("apiVersion").isEmpty()
                || KubeObjects.kind(object).isEmpty()
                || (KubeObjects.name(object).isEmpty() && prefix.isEmpty())) {
            throw object.problem(
                    "an object needs apiVersion, kind and metadata.name, but its keys are: "
                            + (object.isMapping()
                                    ? String.join(", ", object.map().keySet())
                                    : "none"),
                    "Fix the manifest.");
        }
        return KubeObjects.name(object).isEmpty()
                ? object.patched(Yaml.parse("name", "metadata: {name: " + prefix.orElseThrow() + "chaos}"))
                : object;
    }

    ObjectId id(Yaml object) {
        return id(object, namespace);
    }

    static ObjectId id(Yaml object, String namespace) {
        return new ObjectId(
                object.textAt("apiVersion").orElse(""),
                KubeObjects.kind(object),
                KubeObjects.isClusterScoped(object)
                        ? ""
                        : object.textAt("metadata", "namespace").orElse(namespace),
                KubeObjects.name(object));
    }

    /** Whether an object runs to completion: a Job that is not suspended, or a Pod that is a hook. */
    static boolean isTask(Yaml object) {
        return switch (KubeObjects.kind(object)) {
            case "Job" ->
                object.textAt("apiVersion").orElse("").startsWith("batch/") && !object.isTrue("spec", "suspend");
            case "Pod" -> HelmHooks.isAnyHook(object) || ArgoHooks.isHook(object);
            default -> false;
        };
    }

    /** Whether the installation waits until this object has completed. */
    boolean awaits(Yaml object) {
        return ordered && isTask(object);
    }

    /** Whether the harness applies this object over the existing one. Helm decides for itself what it accepts. */
    boolean updates(Yaml object) {
        return !isChart() && (!ordered || !(isTask(object) || HelmHooks.isHook(object)));
    }

    boolean isChart() {
        return step.isChart();
    }

    ManifestSource chart() {
        return step.source().orElseThrow();
    }

    /** Namespaces and CRDs, which are applied first even if they are hooks. */
    List<Yaml> definitions() {
        return objects.stream().filter(KubeObjects::isDefinition).toList();
    }

    List<Yaml> hooks(String event) {
        return ordered ? HelmHooks.of(event, inInstallOrder()) : List.of();
    }

    /** The hooks of rendered manifests that an upgrade or a rollback may run. */
    List<Yaml> upgradeHooks() {
        return Stream.concat(objects.stream(), laterHooks.stream())
                .filter(object -> HelmHooks.isAnyHook(object)
                        && HelmHooks.isUpgraded(object)
                        && !KubeObjects.isDefinition(object))
                .map(RenderedSource::identified)
                .toList();
    }

    SyncRules rules() {
        return step.part().map(GitOpsPart::rules).orElse(SyncRules.NONE);
    }

    /** The settings of the controller that upgrades this chart; empty if the user runs Helm. */
    Optional<UpgradeSettings> controllerUpgrade() {
        return step.part().flatMap(GitOpsPart::chart).map(GitOpsPart.NamedChart::upgrade);
    }

    /** The chart with the options of an upgrade. */
    ManifestSource upgradeChart() {
        return controllerUpgrade()
                .map(upgrade -> chart().withOptions(upgrade.options()))
                .orElseGet(this::chart);
    }

    /** What is applied between the pre-install and the post-install hooks. */
    List<Yaml> resources() {
        if (!ordered && !isChart()) {
            return objects.stream()
                    .filter(object -> !KubeObjects.isDefinition(object))
                    .toList();
        }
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
                .filter(object -> !KubeObjects.isDefinition(object))
                .sorted(Comparator.comparing((Yaml object) -> id(object).isCustom())
                        .thenComparing(object -> WEBHOOKS.contains(KubeObjects.kind(object)))
                        .thenComparing(
                                object -> PodTemplates.workloadSpec(object).isPresent()))
                .toList();
    }

    /** Any object may affect a Job or a hook. A chart's upgrade may differ from its installation. */
    @Override
    public Optional<String> fingerprint() {
        if (isChart()) {
            return Optional.of(releaseNamespace() + "/" + release + String.join(",", changes.omitted())
                    + ChartChecksum.of(chart(), objects));
        }
        return objects.stream().anyMatch(object -> isTask(object) || HelmHooks.isHook(object))
                ? Optional.of(DigestUtils.sha256Hex(objects.stream()
                        .filter(object -> !KubeObjects.isDefinition(object))
                        .map(Yaml::document)
                        .collect(Collectors.joining())))
                : Optional.empty();
    }
}
